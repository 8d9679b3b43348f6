package kv.daemon.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.api.text.GoDuration;
import kv.server.flags.table.FileKeys;
import kv.server.flags.table.Flag;
import kv.server.flags.table.Flag.Treatment;
import kv.server.flags.table.FlagTable;
import kv.server.flags.table.FlagType;

/// Creates the sample configuration file. It contains all keys, each without a value, which stands
/// for the default.
final class SampleConfig {

    private static final String START = """
            # Settings of kvd, for --config-file or ETCD_CONFIG_FILE. Other flags and variables are
            # then ignored. A key without a value has its default.
            """;

    private SampleConfig() {
    }

    static String text() {
        var text = new StringBuilder(START);
        Map<String, List<Flag>> sections = new TreeMap<>();
        FlagTable.GROUPS.forEach((heading, flags) -> {
            text.append("\n\n# ").append(heading).append("\n");
            for (Flag flag : flags) {
                String key = FileKeys.of(flag.name());
                int dot = key.lastIndexOf('.');
                if (flag.treatment() != Treatment.SERVED) {
                    continue;
                }
                if (dot < 0) {
                    append(text, "", flag, key);
                } else {
                    sections.computeIfAbsent(key.substring(0, dot), path -> new ArrayList<>())
                            .add(flag);
                }
            }
        });
        sections.forEach((path, flags) -> appendSection(text, path.split("\\."), flags));
        return text.toString();
    }

    /// Appends a section with its keys. Called in alphabetical order, so that a section follows the
    /// one that contains it.
    private static void appendSection(StringBuilder text, String[] path, List<Flag> flags) {
        text.append(path.length == 1 ? "\n\n" : "\n").append("  ".repeat(path.length - 1))
                .append(path[path.length - 1]).append(":\n");
        for (Flag flag : flags) {
            String key = FileKeys.of(flag.name());
            append(text, "  ".repeat(path.length), flag, key.substring(key.lastIndexOf('.') + 1));
        }
    }

    private static void append(StringBuilder text, String indentation, Flag flag, String key) {
        String standard = flag.type() == FlagType.DURATION
                ? GoDuration.parseNs(flag.standard()).orElseThrow() + " ns" : flag.standard();
        text.append('\n').append(indentation).append("# ").append(flag.help());
        if (!standard.isEmpty()) {
            text.append(" Default: ").append(standard);
        }
        text.append('\n').append(indentation).append(key).append(":\n");
    }
}
