package kv.server.flags.table;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// All flags, by name and by their group in the output of `--help`.
public final class FlagTable {

    /// `--config-file`, which belongs to no group of the help text. `--help` and `--version` are
    /// not in the table at all, because they only print text and have no environment variable.
    public static final Flag CONFIG_FILE = Flag.served("config-file", FlagType.TEXT, "",
            "Configuration file (YAML). All other flags and variables are then ignored.");

    /// The groups of flags, in the order of the help text.
    public static final Map<String, List<Flag>> GROUPS = groups();

    /// etcd's warnings about deprecated flags.
    public static final Map<String, String> DEPRECATIONS = Map.of(
            "max-snapshots",
            "--max-snapshots is deprecated in 3.6 and will be decommissioned in 3.8.",
            "v2-deprecation",
            "--v2-deprecation is deprecated and scheduled for removal in v3.8. The default value"
                    + " is enforced, ignoring user input.");

    private static final Map<String, Flag> BY_NAME = byName();

    private FlagTable() {
    }

    private static Map<String, List<Flag>> groups() {
        Map<String, List<Flag>> groups = new LinkedHashMap<>();
        groups.put("Member", MemberFlags.ALL);
        groups.put("Clustering", ClusterFlags.ALL);
        groups.put("Security", SecurityFlags.ALL);
        groups.put("Auth", SecurityFlags.AUTH);
        groups.put("Profiling and Monitoring", OperationFlags.MONITORING);
        groups.put("Logging and Tracing", OperationFlags.LOGGING);
        groups.put("Behaviour", OperationFlags.BEHAVIOUR);
        groups.put("HTTP Proxy", ProxyFlags.ALL);
        groups.put("Unsafe", OperationFlags.UNSAFE);
        groups.put("kvd", OperationFlags.OWN);
        groups.put("Joining a Cluster", ClusterFlags.JOIN);
        groups.put("Continuous Backup", OperationFlags.BACKUP);
        return groups;
    }

    private static Map<String, Flag> byName() {
        Map<String, Flag> flags = new LinkedHashMap<>();
        flags.put(CONFIG_FILE.name(), CONFIG_FILE);
        GROUPS.values().forEach(group -> group.forEach(flag -> flags.put(flag.name(), flag)));
        OperationFlags.LEGACY.forEach(flag -> flags.put(flag.name(), flag));
        FormerFlags.all(Map.copyOf(flags)).forEach(flag -> flags.put(flag.name(), flag));
        return flags;
    }

    /// All flags.
    public static Collection<Flag> all() {
        return BY_NAME.values();
    }

    /// Finds a flag by its name.
    public static Optional<Flag> find(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }
}
