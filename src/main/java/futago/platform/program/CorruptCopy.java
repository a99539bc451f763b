package futago.platform.program;

import java.time.ZonedDateTime;
import java.util.Optional;

/// A restored copy of all databases that has corrupt data, and awaits the owner's decision.
///
/// @param token identifies the backup, the recovery target and the findings
/// @param label the backup that was asked for; empty for the latest
/// @param target the recovery target; empty for the end of the WAL archive
/// @param occurrence which occurrence of that time was meant; 0 if none was named
/// @param findings the corrupt objects and their errors
public record CorruptCopy(
    String token,
    Optional<String> label,
    Optional<ZonedDateTime> target,
    int occurrence,
    String findings) {}
