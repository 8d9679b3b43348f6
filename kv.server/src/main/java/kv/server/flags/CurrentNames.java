package kv.server.flags;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kv.member.config.RefusedStart;
import kv.server.flags.table.FormerFlags;
import kv.server.flags.text.BadValue;

/// Replaces former names of flags by the current ones ([FormerFlags]), with a warning for each.
final class CurrentNames {

    private static final String GATES = "feature-gates";

    private final List<Notice> notices;
    private final Map<String, String> values;

    private CurrentNames(Map<String, String> given, List<Notice> notices) {
        this.values = new LinkedHashMap<>(given);
        this.notices = notices;
    }

    /// Replaces the former names.
    ///
    /// @param given values by flag name, some with former names
    /// @throws RefusedStart if a flag is set by both its names
    static Map<String, String> of(Map<String, String> given, List<Notice> notices) {
        var names = new CurrentNames(given, notices);
        FormerFlags.RENAMED.forEach(names::rename);
        FormerFlags.GATES.forEach(names::gate);
        names.debug();
        return names.values;
    }

    private void rename(String former, String current) {
        String value = values.remove(former);
        if (value != null) {
            notice(former, "--" + current);
            if (values.put(current, value) != null) {
                throw RefusedStart.because(BadValue.REFUSAL,
                        "--" + former + " and --" + current
                                + " are the same flag, and both are set")
                        .advise("omit --" + former);
            }
        }
    }

    /// Adds a feature gate that was a flag to `--feature-gates`. An explicit entry in that list has
    /// precedence, because it comes later.
    private void gate(String former, String gate) {
        String value = values.remove(former);
        if (value != null) {
            notice(former, "--" + GATES + "=" + gate + "=" + value);
            values.merge(GATES, gate + "=" + value, (explicit, added) -> added + "," + explicit);
        }
    }

    private void debug() {
        String value = values.remove(FormerFlags.DEBUG);
        if (value != null) {
            notice(FormerFlags.DEBUG, "--log-level=debug");
            if (Boolean.parseBoolean(value)) {
                values.putIfAbsent("log-level", "debug");
            }
        }
    }

    private void notice(String former, String current) {
        notices.add(Notice.warn("this flag has another name since etcd 3.6",
                "flag", "--" + former, "current", current));
    }
}
