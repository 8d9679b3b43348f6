package kv.shell.command.interactive;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import kv.api.text.GoDuration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/// The flags that all commands share, such as `--endpoints`. Stateless.
public final class SharedFlags {

    /// The flags of a login.
    static final Set<String> SECRETS = Set.of("user", "password", "auth-jwt-token");

    private static final String VARIABLES = "ETCDCTL_";

    private SharedFlags() {
    }

    /// Returns the flags that the environment sets, such as `endpoints` for `ETCDCTL_ENDPOINTS`. An
    /// empty variable sets nothing.
    public static Map<String, String> fromEnvironment(Map<String, String> environment) {
        Map<String, String> values = new HashMap<>();
        environment.forEach((name, value) -> {
            if (name.startsWith(VARIABLES) && !value.isEmpty()) {
                String flag = name.substring(VARIABLES.length()).toLowerCase(Locale.ROOT);
                values.put(flag.replace('_', '-'), value);
            }
        });
        return values;
    }

    /// Adds the shared flags of a command line to `flags`, by their long names without dashes.
    ///
    /// @param line the parsed command line of the program
    public static void collect(ParseResult line, Map<String, String> flags) {
        for (OptionSpec option : line.matchedOptions()) {
            if (option.scopeType() == ScopeType.INHERIT && !option.usageHelp()) {
                List<String> values = option.originalStringValues();
                flags.put(option.longestName().replaceFirst("^--", ""), option.isMultiValue()
                        ? String.join(",", values) : values.getLast());
            }
        }
        if (line.hasSubcommand()) {
            collect(line.subcommand(), flags);
        }
    }

    /// Returns the values of the shared flags in the form of variables, without secrets.
    public static List<String> describe(CommandSpec program) {
        return program.options().stream()
                .filter(option -> option.scopeType() == ScopeType.INHERIT && !option.usageHelp())
                .map(SharedFlags::describe).sorted().toList();
    }

    private static String describe(OptionSpec option) {
        String name = option.longestName().replaceFirst("^--", "");
        Object value = option.getValue();
        String text = value instanceof Duration time ? GoDuration.inOneUnit(time.toNanos())
                : Objects.toString(value, "");
        return VARIABLES + name.toUpperCase(Locale.ROOT).replace('-', '_') + "="
                + (SECRETS.contains(name) && !text.isEmpty() ? "(hidden)" : text);
    }
}
