package kv.member.backup.archive;

/// The disk space that the writing member's storage engine used, from which a restore estimates the
/// space that it needs. The size of the pieces does not tell that, because engines compress
/// differently, and entries replace data.
///
/// @param engine the name of the storage engine
public record EngineSize(String engine, long inUseBytes) {

    /// The value for pieces of earlier releases, which recorded no size.
    public static final EngineSize UNKNOWN = new EngineSize("", 0);
}
