package kv.server.flags;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.member.config.RefusedStart;
import kv.server.flags.table.FileKeys;
import kv.server.flags.table.Flag;
import kv.server.flags.table.FlagUnits;
import kv.server.flags.text.BadValue;

/// Writes flags as the lines of a configuration file, with the types that [FileValue] requires.
/// Stateless.
public final class FileLines {

    private FileLines() {
    }

    /// Checks the flags as a start does, and writes a line for each.
    ///
    /// @param flags the values by flag name, in the notation of the command line
    /// @throws RefusedStart if a flag is invalid, or its key belongs into a section
    public static String of(Map<String, String> flags) {
        List<String> arguments =
                flags.keySet().stream().map(name -> "--" + name + "=" + flags.get(name)).toList();
        if (Flags.read(arguments, Map.of(), (config, unused) -> true)
                instanceof Flags.Request.Print bad) {
            throw RefusedStart.because(BadValue.REFUSAL, bad.err().replace(HelpText.USAGE, "")
                    + "kvd --help lists the settings");
        }
        return flags.keySet().stream().map(name -> name + ": " + value(name, flags.get(name))
                + "\n").collect(Collectors.joining());
    }

    /// Converts a size to a plain number, and days to hours. Any other text is returned unchanged.
    public static String withoutUnits(String name, String text) {
        return FileKeys.flag(name).map(flag -> FlagUnits.toEtcdFormat(flag, text)).orElse(text);
    }

    private static String value(String name, String text) {
        Flag flag = FileKeys.flag(name).orElseThrow(() -> RefusedStart.because(BadValue.REFUSAL,
                name + " is no key at the top level of a configuration file"));
        var values = new FlagValues(Map.of(flag.name(), text), Optional.empty());
        return switch (flag.type()) {
            case BOOL, SWITCH, INT, UINT, UINT32 -> flag.parse(text).toString();
            case DURATION -> FlagUnits.takesDays(flag) ? quote(FlagUnits.toEtcdFormat(flag, text))
                    : Long.toString(values.durationNs(flag.name()));
            case WORDS -> FileValue.WORDS_IN_ONE_TEXT.contains(name) ? quote(text)
                    : Stream.of(text.split(",")).map(FileLines::quote).toList().toString();
            case TEXT, URLS, ORIGINS, GATES -> quote(text);
        };
    }

    /// Quotes a text for YAML.
    public static String quote(String text) {
        return '"' + Pattern.compile("[\"\\\\\\p{Cc}\\p{Zl}\\p{Zp}]").matcher(text).replaceAll(
                found -> "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0))) + '"';
    }
}
