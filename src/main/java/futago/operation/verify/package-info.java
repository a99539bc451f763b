/// Compares the two disks, and repairs the standby's. Start with `VerifyDisks`.
package futago.operation.verify;
