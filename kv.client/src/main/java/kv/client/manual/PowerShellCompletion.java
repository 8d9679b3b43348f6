package kv.client.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;

/// Writes the completions of a program for PowerShell: a table of the words that can follow each
/// command.
final class PowerShellCompletion {

    private static final String SCRIPT = """
            # Completions of %1$s for PowerShell.
            Register-ArgumentCompleter -Native -CommandName %1$s -ScriptBlock {
                param($typed, $line, $cursor)
                $next = @{
            %2$s    }
                $command = ''
                foreach ($word in $line.CommandElements) {
                    $longer = "$command $word".Trim()
                    if ($word.Extent.EndOffset -lt $cursor -and $next.ContainsKey($longer)) {
                        $command = $longer
                    }
                }
                -split "$($next[$command]) %3$s" | Where-Object {
                    $_.StartsWith($typed) -and $_.StartsWith('-') -eq $typed.StartsWith('-')
                }
            }
            """;

    private PowerShellCompletion() {
    }

    static String script(CommandSpec program) {
        List<Words> commands = Words.ofAll(program);
        return SCRIPT.formatted(program.name(),
                commands.stream().map(PowerShellCompletion::row).collect(Collectors.joining()),
                Words.names(commands.getFirst().shared()).collect(Collectors.joining(" ")));
    }

    private static String row(Words command) {
        List<String> next = new ArrayList<>(command.commands().keySet());
        next.addAll(command.arguments());
        Words.names(command.options()).forEach(next::add);
        return "        '" + command.path() + "' = '" + String.join(" ", next) + "'\n";
    }
}
