package kv.daemon;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import kv.server.assembly.CheckResults;
import kv.server.assembly.TakeoverDryRun;
import kv.server.flags.NothingToRun;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// The command `kvd check`. It takes the server's flags, and reports whether kvd could take over
/// the etcd data directory that they name. Stateless.
final class CheckCommand {

    static final String NAME = "check";

    private static final String DESCRIPTION = """
            Tells whether kvd can take over a member of etcd, which may be running. Changes nothing.
            Run it as the user of that etcd, with its flags, ETCD_* variables or --config-file.
            The exit code is 0 if it can, and 1 if a start would be refused.""";

    /// Checks that change nothing.
    interface DryRun {
        void run(CheckResults findings) throws IOException;
    }

    private CheckCommand() {
    }

    /// Describes the command for man pages and completions.
    static CommandLine model() {
        CommandSpec spec = CommandSpec.create().name(NAME);
        spec.usageMessage().description(DESCRIPTION.replace('\n', ' '));
        return new CommandLine(spec);
    }

    /// Runs the command.
    ///
    /// @param arguments the arguments after the command's name
    static ExitCode run(List<String> arguments, Map<String, String> environment, PrintStream out,
            PrintStream err) {
        if (arguments.equals(List.of("--help")) || arguments.equals(List.of("-h"))) {
            out.println("Usage: kvd check [flags]\n\n" + DESCRIPTION);
            return ExitCode.STOPPED;
        }
        return report("take this member over",
                findings -> TakeoverDryRun.run(arguments, environment, findings), out, err);
    }

    /// Prints the result of each check, and whether kvd can carry out the action.
    static ExitCode report(String action, DryRun checks, PrintStream out, PrintStream err) {
        var findings = new CheckResults(out::println);
        try {
            checks.run(findings);
        } catch (NothingToRun e) {
            out.print(e.text().out());
            err.print(e.text().err());
            return e.text().exitCode() == 0 ? ExitCode.STOPPED : ExitCode.BAD_COMMAND_LINE;
        } catch (IOException e) {
            err.println("Error: cannot use the temporary directory (" + e + "); name another with"
                    + " KVD_JVM_OPTS=-Djava.io.tmpdir=DIR");
            return ExitCode.REFUSED;
        }
        out.println(findings.summary(action));
        return findings.hasRefusal() ? ExitCode.REFUSED : ExitCode.STOPPED;
    }
}
