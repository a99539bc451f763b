/// Operations on a running cluster: switchover, standby, online, cleanup, maintenance, reconnect,
/// split-brain repair and serving stale data. Start with `ActionOperation`. `Planner` turns each
/// request into commands, and `Preconditions` has the safety checks.
package futago.operation.action;
