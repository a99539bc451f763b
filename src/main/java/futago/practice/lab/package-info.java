/// The practice lab: two Debian virtual machines on the local host, under KVM, User Mode Linux or
/// QEMU, for end-to-end tests and for learning. Start with `Lab` and `LabSettings`.
package futago.practice.lab;
