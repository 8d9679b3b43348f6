package kv.member.config;

/// The complete configuration of one member. Immutable.
///
/// @param member name and files of the member
/// @param timing heartbeats and elections
/// @param listen listening addresses
/// @param cluster initial cluster and advertised URLs
/// @param limits limits for requests
/// @param compaction automatic compaction
/// @param auth user authentication
/// @param storage storage engine
/// @param corruption corruption checks
/// @param security TLS settings
/// @param log level, format and files of the log
/// @param process diagnostics and use of system features
public record ServerConfig(
        MemberConfig member,
        TimingConfig timing,
        ListenConfig listen,
        ClusterConfig cluster,
        LimitConfig limits,
        CompactionConfig compaction,
        AuthConfig auth,
        StorageConfig storage,
        CorruptionConfig corruption,
        SecurityConfig security,
        LogConfig log,
        ProcessConfig process) {

    /// Returns the same configuration with other settings of the cluster.
    public ServerConfig with(ClusterConfig cluster) {
        return new ServerConfig(member, timing, listen, cluster, limits, compaction, auth,
                storage, corruption, security, log, process);
    }

    /// Returns the same configuration with another name or other files.
    public ServerConfig with(MemberConfig member) {
        return new ServerConfig(member, timing, listen, cluster, limits, compaction, auth,
                storage, corruption, security, log, process);
    }

    /// Returns the same configuration with other listening addresses.
    public ServerConfig with(ListenConfig listen) {
        return new ServerConfig(member, timing, listen, cluster, limits, compaction, auth,
                storage, corruption, security, log, process);
    }
}
