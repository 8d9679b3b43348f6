package kv.shell.flags;

import picocli.CommandLine;

/// Makes picocli read arguments like etcdctl.
public final class Arguments {

    private Arguments() {
    }

    /// Creates the parser of a command.
    public static CommandLine parser(Object command) {
        return configure(new CommandLine(command));
    }

    /// Configures a parser and the subcommands that it has. `@name` is text, and not replaced by a
    /// file. Of a repeated flag, the last value counts.
    public static CommandLine configure(CommandLine line) {
        return line.setExpandAtFiles(false).setOverwrittenOptionsAllowed(true);
    }

    /// Escapes a default value, such as a password, in which picocli would replace `${NAME}`.
    public static String literal(String value) {
        return value.replace("$", "$$");
    }
}
