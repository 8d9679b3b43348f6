package kv.member.backup.archive;

/// The space that a writer's data took, from which a restore knows how much it needs. The size of
/// the pieces does not tell that, because engines compress differently, and entries replace data.
///
/// @param engine the name of the storage engine
public record EngineSize(String engine, long inUseBytes) {

    /// That of an earlier release.
    public static final EngineSize UNKNOWN = new EngineSize("", 0);
}
