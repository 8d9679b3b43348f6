package kv.client.manual;

import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Describes the commands of a program in the plain text that [ManPage] reads.
final class CommandText {

    private CommandText() {
    }

    /// Returns the options that all commands share, then each command with its own options.
    static String of(CommandSpec program) {
        List<Words> commands = Words.ofAll(program);
        var text = new StringBuilder();
        if (!commands.getFirst().shared().isEmpty()) {
            text.append("\nOptions of all commands:\n")
                    .append(options(commands.getFirst().shared()));
        }
        text.append("\nCommands:\n");
        commands.stream().filter(command -> !command.path().isEmpty() && !isAlias(command))
                .forEach(command -> text.append(describe(program.name(), command)));
        return text.toString();
    }

    private static boolean isAlias(Words command) {
        String name = command.path().substring(command.path().lastIndexOf(' ') + 1);
        return List.of(command.spec().aliases()).contains(name);
    }

    private static String describe(String program, Words command) {
        String arguments = command.spec().positionalParameters().stream()
                .filter(argument -> !argument.hidden())
                .map(PositionalParamSpec::paramLabel).collect(Collectors.joining(" "));
        String usage = String.join(" ", program, command.path(),
                command.commands().isEmpty() ? arguments : "COMMAND").strip();
        return "\n" + usage + ":\n  " + Words.description(command.spec()) + "\n\n"
                + options(command.options());
    }

    private static String options(List<OptionSpec> options) {
        return options.stream()
                .map(option -> "  " + String.join(", ", option.names())
                        + (Words.hasValue(option) ? " " + option.paramLabel() : "")
                        + "\n    " + Words.help(option) + "\n")
                .collect(Collectors.joining());
    }
}
