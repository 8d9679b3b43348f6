package kv.shell.flags;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;

/// Makes picocli read arguments like etcdctl.
public final class Arguments {

    private Arguments() {
    }

    /// Creates the parser of a command.
    public static CommandLine parser(Object command) {
        return configure(new CommandLine(command));
    }

    /// Configures a parser and the subcommands that it has. `@name` is text, and not replaced by a
    /// file. Of a repeated flag, the last value counts. A value may be the name of a command.
    public static CommandLine configure(CommandLine line) {
        return line.setExpandAtFiles(false).setOverwrittenOptionsAllowed(true)
                .setAllowSubcommandsAsOptionParameters(true);
    }

    /// Moves the names of the command before its flags. As in etcdctl, a command's own flags may
    /// then precede it, and `--endpoints` before and after it add up.
    public static String[] commandFirst(CommandLine line, String... arguments) {
        List<String> words = new ArrayList<>(List.of(arguments));
        CommandLine command = line;
        for (int depth = 0; ; depth++) {
            int at = afterFlags(command, words, depth);
            if (at >= words.size() || !command.getSubcommands().containsKey(words.get(at))) {
                return words.toArray(String[]::new);
            }
            command = command.getSubcommands().get(words.get(at));
            words.add(depth, words.remove(at));
        }
    }

    /// Skips the flags that a subcommand may have. An unknown one is taken to have a value.
    private static int afterFlags(CommandLine command, List<String> words, int from) {
        int at = from;
        while (at < words.size() && words.get(at).matches("(?s)-(-.|[^-]).*")) {
            String[] parts = words.get(at).split("=", 2);
            OptionSpec flag = command.getCommandSpec().optionsMap().get(parts[0]);
            if (flag != null && (flag.scopeType() != ScopeType.INHERIT || flag.usageHelp())) {
                break;
            }
            boolean takesNext = flag == null ? parts[0].matches("--.*|-.") : flag.arity().min() > 0;
            at += takesNext && parts.length == 1 ? 2 : 1;
        }
        return at;
    }

    /// Escapes a default value, such as a password, in which picocli would replace `${NAME}`.
    public static String literal(String value) {
        return value.replace("$", "$$");
    }
}
