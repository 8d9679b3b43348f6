package kv.daemon.program;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import kv.api.spi.program.ProgramFlag;
import kv.api.spi.program.ProgramFlag.Kind;
import kv.api.text.NameSuggestion;
import kv.api.text.SizeText;

/// Parses the flags of a program with the rules of etcd's subcommands: two dashes, `--x=v` or `--x
/// v`, switches without a value or with `=`. If a flag is repeated, the last value counts; the
/// values of a list are joined. Other arguments are ignored, as etcd does. Confined to one thread.
final class ProgramLine {

    private final Map<String, ProgramFlag> known = new HashMap<>();
    private final Map<String, String> given = new HashMap<>();
    private boolean help;

    private ProgramLine(List<ProgramFlag> flags) {
        flags.forEach(flag -> known.put(flag.name(), flag));
    }

    /// Parses the values of the flags. The result is empty if the arguments ask for the help text.
    ///
    /// @throws BadProgramLine if the arguments are invalid
    static Optional<ProgramValues> read(List<ProgramFlag> flags, List<String> arguments) {
        var line = new ProgramLine(flags);
        line.parse(arguments.iterator());
        return line.help ? Optional.empty()
                : Optional.of(new ProgramValues(Map.copyOf(line.known), Map.copyOf(line.given)));
    }

    private void parse(Iterator<String> arguments) {
        while (arguments.hasNext() && !help) {
            String argument = arguments.next();
            if (argument.equals("--")) {
                return;
            }
            if (argument.equals("-h") || argument.equals("--help")) {
                help = true;
            } else if (argument.startsWith("--")) {
                flag(argument.substring(2), arguments);
            } else if (argument.startsWith("-") && argument.length() > 1) {
                throw new BadProgramLine("unknown shorthand flag: '" + argument.charAt(1)
                        + "' in " + argument);
            }
        }
    }

    private void flag(String text, Iterator<String> further) {
        int equals = text.indexOf('=');
        String name = equals < 0 ? text : text.substring(0, equals);
        ProgramFlag flag = known.get(name);
        if (flag == null) {
            String suggestion = NameSuggestion.closest(name, known.keySet())
                    .map(near -> "\nDid you mean --" + near + "?").orElse("");
            throw new BadProgramLine("unknown flag: --" + name + suggestion);
        }
        if (equals >= 0) {
            set(flag, text.substring(equals + 1));
        } else if (flag.kind() == Kind.SWITCH) {
            set(flag, "true");
        } else if (further.hasNext()) {
            set(flag, further.next());
        } else {
            throw new BadProgramLine("flag needs an argument: --" + name);
        }
    }

    private static boolean isSize(ProgramFlag flag) {
        return flag.kind() == Kind.NUMBER && flag.name().endsWith("-bytes");
    }

    private static String advice(ProgramFlag flag) {
        if (flag.kind() == Kind.DURATION) {
            return "\nUse a duration without days, such as 30s or 24h.";
        }
        if (flag.kind() == Kind.NUMBER && flag.name().endsWith("ttl")) {
            return "\nUse a whole number of seconds, such as 60.";
        }
        return isSize(flag) ? "\nUse a whole number of bytes, or a size such as 4MiB." : "";
    }

    private void set(ProgramFlag flag, String text) {
        OptionalLong bytes = isSize(flag) ? SizeText.parseWithUnit(text) : OptionalLong.empty();
        String value = bytes.isPresent() ? Long.toString(bytes.getAsLong()) : text;
        ProgramValues.problem(flag.kind(), value).ifPresent(problem -> {
            throw new BadProgramLine("invalid argument \"" + value + "\" for \"--" + flag.name()
                    + "\" flag: " + problem + advice(flag));
        });
        if (flag.kind() == Kind.WORDS) {
            given.merge(flag.name(), value, (before, more) -> before + "," + more);
        } else {
            given.put(flag.name(), value);
        }
    }
}
