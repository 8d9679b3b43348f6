package kv.server.flags.table;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kv.server.flags.text.BadValue;

/// etcd's feature gates, and the parser for `--feature-gates`, such as
/// `InitialCorruptCheck=true,…`. Stateless.
public final class FeatureGates {

    public static final String INITIAL_CORRUPT_CHECK = "InitialCorruptCheck";
    public static final String COMPACT_HASH_CHECK = "CompactHashCheck";
    public static final String LEASE_CHECKPOINT = "LeaseCheckpoint";
    public static final String LEASE_CHECKPOINT_PERSIST = "LeaseCheckpointPersist";
    public static final String SET_MEMBER_LOCAL_ADDR = "SetMemberLocalAddr";

    /// The gates that have an effect in kvd.
    public static final List<String> SERVED =
            List.of(INITIAL_CORRUPT_CHECK, COMPACT_HASH_CHECK, SET_MEMBER_LOCAL_ADDR);

    private static final String ALL_ALPHA = "AllAlpha";
    private static final String ALL_BETA = "AllBeta";

    /// Gates that are off by default.
    private static final List<String> ALPHA = List.of("StopGRPCServiceOnDefrag",
            INITIAL_CORRUPT_CHECK, COMPACT_HASH_CHECK, LEASE_CHECKPOINT, LEASE_CHECKPOINT_PERSIST,
            SET_MEMBER_LOCAL_ADDR, "PriorityRequest");

    /// Gates that are on by default.
    private static final List<String> BETA =
            List.of("TxnModeWriteWithSharedBuffer", "FastLeaseKeepAlive");

    private FeatureGates() {
    }

    /// Returns whether each gate is on.
    ///
    /// @throws BadValue with etcd's text if the text is invalid
    public static Map<String, Boolean> parse(String text) {
        Map<String, Boolean> given = given(text);
        Map<String, Boolean> gates = new LinkedHashMap<>();
        ALPHA.forEach(gate -> gates.put(gate, given.getOrDefault(ALL_ALPHA, false)));
        BETA.forEach(gate -> gates.put(gate, given.getOrDefault(ALL_BETA, true)));
        given.forEach(gates::replace);
        return gates;
    }

    /// Joins two valid texts. `AllAlpha` and `AllBeta` only set gates that are not set yet, so of
    /// these the earlier value counts.
    static String join(String earlier, String later) {
        Map<String, Boolean> gates = given(earlier);
        given(later).forEach((gate, on) -> gates.merge(gate, on,
                (before, unused) -> List.of(ALL_ALPHA, ALL_BETA).contains(gate) ? before : on));
        return gates.entrySet().stream().map(gate -> gate.getKey() + "=" + gate.getValue())
                .collect(Collectors.joining(","));
    }

    private static Map<String, Boolean> given(String text) {
        Map<String, Boolean> given = new LinkedHashMap<>();
        for (String part : text.split(",")) {
            if (part.isEmpty()) {
                continue;
            }
            int equals = part.indexOf('=');
            String gate = (equals < 0 ? part : part.substring(0, equals)).trim();
            if (equals < 0) {
                throw new BadValue("missing bool value for " + gate);
            }
            given.put(gate, value(gate, part.substring(equals + 1).trim()));
        }
        for (String gate : given.keySet()) {
            if (!ALPHA.contains(gate) && !BETA.contains(gate)
                    && !List.of(ALL_ALPHA, ALL_BETA).contains(gate)) {
                throw new BadValue("unrecognized feature gate: " + gate);
            }
        }
        return given;
    }

    private static boolean value(String gate, String text) {
        try {
            return (boolean) FlagType.BOOL.parse(text);
        } catch (BadValue e) {
            throw new BadValue("invalid value of " + gate + "=" + text
                    + ", err: strconv.ParseBool: parsing \"" + text + "\": invalid syntax");
        }
    }
}
