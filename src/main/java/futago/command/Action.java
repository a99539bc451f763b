package futago.command;

/// One operation that a step performs on a node. Actions are data: the slide, the dry run, the
/// exported script and the run all use the same list, so what is displayed is what runs.
public sealed interface Action permits Run, WriteFile, EditFile, WaitFor, OnlyIf, Reboot {}
