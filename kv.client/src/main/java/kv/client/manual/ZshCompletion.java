package kv.client.manual;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Writes the completions of a program for zsh: a function for each command.
final class ZshCompletion {

    /// The frame of the script. Its last lines work both for a file in `$fpath` and with `source`.
    private static final String SCRIPT = """
            #compdef %1$s
            # Completions of %1$s for zsh.
            %2$s
            if [[ $funcstack[1] == _%1$s ]]; then
                _%1$s "$@"
            else
                compdef _%1$s %1$s
            fi
            """;

    private static final String COMMAND = """

            _%1$s() {
                local curcontext=$curcontext state line
                typeset -A opt_args
                _arguments -C %2$s%3$s
            %4$s}
            """;

    private static final String NESTED = """
                case $state in
                    command)
                        local -a commands=(%s)
                        _describe command commands
                        ;;
                    arguments)
                        case $line[1] in
            %s            esac
                        ;;
                esac
            """;

    private ZshCompletion() {
    }

    static String script(CommandSpec program) {
        return SCRIPT.formatted(program.name(), Words.ofAll(program).stream()
                .map(command -> function(program.name(), command)).collect(Collectors.joining()));
    }

    private static String function(String program, Words command) {
        String name = (program + " " + command.path()).strip().replace(' ', '_');
        Map<String, CommandSpec> commands = command.commands();
        String options = Stream.concat(command.shared().stream(), command.options().stream())
                .map(ZshCompletion::option).collect(Collectors.joining());
        if (commands.isEmpty()) {
            String values = command.arguments().isEmpty() ? "_files"
                    : "(" + String.join(" ", command.arguments()) + ")";
            return COMMAND.formatted(name, options, "'*:argument:" + values + "'", "");
        }
        String described = commands.entrySet().stream()
                .map(entry -> quoted(entry.getKey() + ":" + Words.summary(entry.getValue())))
                .collect(Collectors.joining(" "));
        String calls = commands.keySet().stream()
                .map(word -> "                " + word + ") _" + name + "_" + word + " ;;\n")
                .collect(Collectors.joining());
        return COMMAND.formatted(name, options, "'1: :->command' '*:: :->arguments'",
                NESTED.formatted(described, calls));
    }

    private static String option(OptionSpec option) {
        List<String> choices = Words.candidates(option);
        String value = !Words.hasValue(option) ? ""
                : ":" + plain(option.paramLabel()) + ":"
                        + (choices.isEmpty() ? "_files" : "(" + String.join(" ", choices) + ")");
        return Arrays.stream(option.names())
                .map(name -> quoted(name + (value.isEmpty() || !name.startsWith("--") ? "" : "=")
                        + "[" + plain(Words.help(option)) + "]" + value) + " \\\n        ")
                .collect(Collectors.joining());
    }

    /// Returns the text without the characters that separate the parts of an option.
    private static String plain(String text) {
        return text.replace("\\", "\\\\").replace("[", "\\[").replace("]", "\\]")
                .replace(":", "\\:");
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
