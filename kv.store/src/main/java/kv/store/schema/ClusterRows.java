package kv.store.schema;

import java.nio.charset.StandardCharsets;

/// Rows of table `cluster`: the cluster version, a downgrade in progress, and the rules of apply.
public final class ClusterRows {

    /// Key of the row with the cluster version.
    public static final String CLUSTER_VERSION = "clusterVersion";
    /// Key of the row with the current downgrade.
    public static final String DOWNGRADE = "downgrade";
    /// Key of the row with the rules by which kvd members apply entries. etcd ignores it.
    public static final String APPLY_RULES = "kvdApplyRules";
    /// Key of the row with the index at which this member got these rules. etcd ignores it.
    public static final String RULES_INDEX = "kvdRulesIndex";
    /// Key of the row with the learners that etcd shows as voters. etcd ignores it.
    public static final String UNMARKED_LEARNERS = "kvdUnmarkedLearners";
    /// Start of the keys of the rows with refused learners. etcd ignores them.
    public static final String REFUSED_LEARNER_PREFIX = "kvdRefusedLearner/";

    private ClusterRows() {
    }

    /// Encodes a row's key.
    public static byte[] key(String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }

    /// Encodes the cluster version, such as `3.7.0`.
    public static byte[] version(String version) {
        return version.getBytes(StandardCharsets.US_ASCII);
    }

    /// Decodes the cluster version.
    public static String version(byte[] row) {
        return new String(row, StandardCharsets.US_ASCII);
    }

    /// The state of a downgrade of the cluster.
    ///
    /// @param target the target version; empty if no downgrade is in progress
    /// @param enabled whether a downgrade is in progress
    public record Downgrade(String target, boolean enabled) {

        /// The state while no downgrade is in progress.
        public static final Downgrade NONE = new Downgrade("", false);

        /// Encodes the downgrade as a row's value.
        public byte[] encode() {
            Json json = Json.object();
            json.text("target-version", target);
            return json.flag("enabled", enabled).encode();
        }

        /// Decodes the downgrade from a row's value.
        ///
        /// @throws com.google.gson.JsonParseException if the bytes are not such a JSON object
        public static Downgrade decode(byte[] row) {
            Json json = Json.parse(row);
            return new Downgrade(json.text("target-version"), json.flag("enabled"));
        }
    }
}
