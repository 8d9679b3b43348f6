package kv.daemon;

import java.util.List;

/// Entry point of the program `kvd`.
public final class Main {

    private Main() {
    }

    /// Runs a server until it stops, and exits with a code of [ExitCode]. If the first argument is
    /// the name of a command, runs that and exits with the same codes as etcdutl. If it is the name
    /// of a plugin's program, such as `gateway`, runs that program.
    public static void main(String[] arguments) {
        // Lets kv.transport change the settings of Java's TLS that apply to the whole process.
        System.setProperty("kvd.tls.process", "true");
        List<String> words = List.of(arguments);
        System.exit(ToolCommands.run(words)
                .orElseGet(() -> new ServerProcess(words, System.getenv()).run().number()));
    }
}
