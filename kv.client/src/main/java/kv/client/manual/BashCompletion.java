package kv.client.manual;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Writes the completions of a program for bash.
final class BashCompletion {

    /// The frame of the script. It finds the command in the words before the cursor, then completes
    /// the word at the cursor. If nothing matches, bash completes file names.
    private static final String SCRIPT = """
            # Completions of %1$s for bash.
            _%1$s() {
                local current=${COMP_WORDS[COMP_CWORD]} previous=${COMP_WORDS[COMP_CWORD - 1]}
                local word command= words= flags='%2$s' switches='%3$s'
                # Bash splits --flag=value into three words.
                if [[ $current == '=' ]]; then
                    current=
                elif [[ $previous == '=' ]]; then
                    previous=${COMP_WORDS[COMP_CWORD - 2]}
                fi
                for word in "${COMP_WORDS[@]:1:COMP_CWORD - 1}"; do
                    case "$command $word" in
                        %4$s) command+=" $word" ;;
                    esac
                done
                case $command in
            %5$s    esac
                if [[ " $flags " == *" $previous "* && " $switches " != *" $previous "* ]]; then
                    words=
                    case $previous in
            %6$s        esac
                elif [[ $current == -* ]]; then
                    words=$flags
                fi
                COMPREPLY=($(compgen -W "$words" -- "$current"))
            }
            complete -o default -F _%1$s %1$s
            """;

    private BashCompletion() {
    }

    static String script(CommandSpec program) {
        List<Words> commands = Words.ofAll(program);
        List<OptionSpec> shared = commands.getFirst().shared();
        String paths = commands.stream().map(Words::path).filter(path -> !path.isEmpty())
                .map(path -> "' " + path + "'").collect(Collectors.joining(" | "));
        String choices = Stream.concat(shared.stream(),
                        commands.stream().flatMap(words -> words.options().stream()))
                .filter(option -> !Words.candidates(option).isEmpty())
                .map(BashCompletion::choices).distinct().collect(Collectors.joining());
        String words = commands.stream().map(BashCompletion::words).collect(Collectors.joining());
        return SCRIPT.formatted(program.name(), join(Words.names(shared)), switches(shared),
                paths, words, choices);
    }

    private static String words(Words command) {
        String path = command.path().isEmpty() ? "''" : "' " + command.path() + "'";
        String words = join(Stream.concat(
                command.commands().keySet().stream(), command.arguments().stream()));
        return """
                        %s)
                            words='%s'
                            flags+=' %s'
                            switches+=' %s'
                            ;;
                """.formatted(path, words, join(Words.names(command.options())),
                switches(command.options()));
    }

    private static String choices(OptionSpec option) {
        return "            " + String.join(" | ", option.names()) + ") words='"
                + String.join(" ", Words.candidates(option)) + "' ;;\n";
    }

    private static String switches(List<OptionSpec> options) {
        return join(Words.names(
                options.stream().filter(option -> !Words.hasValue(option)).toList()));
    }

    private static String join(Stream<String> words) {
        return words.collect(Collectors.joining(" "));
    }
}
