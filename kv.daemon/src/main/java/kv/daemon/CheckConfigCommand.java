package kv.daemon;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kv.server.assembly.CheckResults;
import kv.server.assembly.SettingsDryRun;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// The command `kvd check-config`, which reports whether a server on this machine would accept its
/// settings. Stateless.
final class CheckConfigCommand {

    static final String NAME = "check-config";

    private static final String STDIN = "--stdin";
    private static final String DESCRIPTION = """
            Tells whether a server on this machine accepts its flags, ETCD_* variables or
            --config-file. Run it as the member's user; the member may be running. It checks
            plugins, key files and certificates, but no data, port or other host. With --stdin
            alone, it reads a configuration file that is not installed yet, and leaves out the
            certificates. The exit code is 1 if a start would be refused.""";

    private CheckConfigCommand() {
    }

    /// Describes the command for man pages and completions.
    static CommandLine model() {
        CommandSpec spec = CommandSpec.create().name(NAME);
        spec.usageMessage().description(DESCRIPTION.replace('\n', ' '));
        return new CommandLine(spec);
    }

    /// @param arguments the arguments after the command's name
    static ExitCode run(List<String> arguments, Map<String, String> environment, InputStream in,
            PrintStream out, PrintStream err) {
        if (arguments.equals(List.of("--help")) || arguments.equals(List.of("-h"))) {
            out.println("Usage: kvd check-config [flags | --stdin]\n\n" + DESCRIPTION);
            return ExitCode.STOPPED;
        }
        return CheckCommand.report("use these settings", findings -> {
            if (arguments.equals(List.of(STDIN))) {
                checkStream(in, environment, findings);
            } else {
                SettingsDryRun.run(arguments, environment, true, findings);
            }
        }, out, err);
    }

    /// A process cannot open `/dev/stdin` after a change of its user, so the text is copied.
    private static void checkStream(InputStream in, Map<String, String> environment,
            CheckResults findings) throws IOException {
        Path file = Files.createTempFile("kvd-stdin-", ".yml");
        try {
            try (OutputStream copy = Files.newOutputStream(file)) {
                in.transferTo(copy);
            }
            if (Files.size(file) == 0) {
                findings.refuse("flags", "standard input is empty; with ssh, leave out -n");
            } else {
                SettingsDryRun.run(List.of("--config-file=" + file), environment, false, findings);
            }
        } finally {
            Files.delete(file);
        }
    }
}
