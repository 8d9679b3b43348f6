package kv.client.manual;

import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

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
        commands.stream().filter(command -> !command.path().isEmpty() && !command.isAlias())
                .forEach(command -> text.append(describe(command)));
        return text.toString();
    }

    private static String describe(Words command) {
        return "\n" + command.usage() + ":\n  " + Words.description(command.spec()) + "\n\n"
                + options(command.options());
    }

    private static String options(List<OptionSpec> options) {
        return options.stream()
                .map(option -> "  " + Words.label(option) + "\n    " + Words.help(option) + "\n")
                .collect(Collectors.joining());
    }
}
