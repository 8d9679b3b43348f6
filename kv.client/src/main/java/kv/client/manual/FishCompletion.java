package kv.client.manual;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Writes the completions of a program for fish: a line for each command and each option.
final class FishCompletion {

    private FishCompletion() {
    }

    static String script(CommandSpec program) {
        var script = new StringBuilder("# Completions of " + program.name() + " for fish.\n");
        List<Words> commands = Words.ofAll(program);
        commands.getFirst().shared()
                .forEach(option -> script.append(option(program.name(), "", option)));
        for (Words command : commands) {
            if (!command.commands().isEmpty()) {
                script.append("set -l commands ")
                        .append(String.join(" ", command.commands().keySet())).append('\n');
            }
            String condition = " -n \"" + condition(command) + '"';
            command.commands().forEach((name, spec) -> script.append("complete -c ")
                    .append(program.name()).append(condition).append(" -f -a ").append(name)
                    .append(" -d ").append(quoted(Words.summary(spec))).append('\n'));
            if (!command.arguments().isEmpty()) {
                script.append("complete -c ").append(program.name()).append(condition)
                        .append(" -f -a ")
                        .append(quoted(String.join(" ", command.arguments()))).append('\n');
            }
            command.options().forEach(option ->
                    script.append(option(program.name(), condition, option)));
        }
        return script.toString();
    }

    /// Whether the words before the cursor select this command and none below it.
    private static String condition(Words command) {
        String deeper = command.commands().isEmpty() ? ""
                : "not __fish_seen_subcommand_from $commands";
        String seen = command.path().isEmpty() ? ""
                : Arrays.stream(command.path().split(" "))
                        .map(word -> "__fish_seen_subcommand_from " + word)
                        .collect(Collectors.joining("; and "));
        return seen.isEmpty() || deeper.isEmpty() ? seen + deeper : seen + "; and " + deeper;
    }

    private static String option(String program, String condition, OptionSpec option) {
        String names = Arrays.stream(option.names())
                .map(name -> name.startsWith("--") ? " -l " + name.substring(2)
                        : (name.length() == 2 ? " -s " : " -o ") + name.substring(1))
                .collect(Collectors.joining());
        List<String> choices = Words.candidates(option);
        String value = !Words.hasValue(option) ? "" : choices.isEmpty() ? " -r"
                : " -x -a " + quoted(String.join(" ", choices));
        return "complete -c " + program + condition + names + value
                + " -d " + quoted(Words.help(option)) + "\n";
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
