package kv.integration.program;

import java.io.IOException;
import java.util.List;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.RunningProcess;

/// Forbids a running process to start threads, as a used-up limit of pids does. Stateless.
///
/// The limit does not bind root, so root runs the process as another user, who keeps the right to
/// use all files.
public final class ThreadLimit {

    private static final List<String> OTHER_USER = List.of("--reuid=54321", "--regid=54321",
            "--clear-groups", "--securebits=+no_setuid_fixup", "--inh-caps=+dac_override,+fowner",
            "--ambient-caps=+dac_override,+fowner");

    private ThreadLimit() {
    }

    /// Changes a command so that its process can be limited.
    public static ExternalCommand limitable(ExternalCommand command) {
        return !System.getProperty("user.name").equals("root") ? command
                : command.wrappedBy(ExternalProgram.require("setpriv", "util-linux"), OTHER_USER);
    }

    /// Sets the limit, so that the process can start no further thread.
    public static void forbidNewThreads(RunningProcess process) throws IOException {
        prlimit(process).succeed("--nproc=1:");
    }

    /// Lifts the limit, unless the process has ended.
    public static void permitNewThreads(RunningProcess process) throws IOException {
        String hard = prlimit(process).run("--nproc", "--noheadings", "--output=HARD").output();
        if (!prlimit(process).run("--nproc=" + hard.strip() + ":").output().isEmpty()) {
            process.awaitExit();
        }
    }

    private static ExternalCommand prlimit(RunningProcess process) {
        return limitable(ExternalCommand.of(
                ExternalProgram.require("prlimit", "util-linux"), "--pid", process.pid()));
    }
}
