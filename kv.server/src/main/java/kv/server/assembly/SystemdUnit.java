package kv.server.assembly;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The systemd unit of a running etcd, which will start kvd too.
///
/// @param name such as `etcd.service`
record SystemdUnit(String name) {

    private static final Pattern UNIT_IN_CGROUPS = Pattern.compile("(?m)/(\\w[^/\\s]*\\.service)$");
    private static final long TIMEOUT_SECONDS = 5;

    /// Finds the systemd unit of a process; empty if it has none, or if its cgroups are unreadable.
    static Optional<SystemdUnit> of(long pid) {
        try {
            return fromCgroups(Files.readString(Path.of("/proc", Long.toString(pid), "cgroup")));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// Finds the systemd unit in the content of `/proc/PID/cgroup`.
    static Optional<SystemdUnit> fromCgroups(String groups) {
        Matcher unit = UNIT_IN_CGROUPS.matcher(groups);
        return unit.find() ? Optional.of(new SystemdUnit(unit.group(1))) : Optional.empty();
    }

    /// Reports a refusal if the unit has `MemoryDenyWriteExecute=yes`, with which Java cannot run.
    /// Reports nothing if systemd cannot be queried.
    ///
    /// @param systemctl the name or path of the `systemctl` program
    void check(String systemctl, CheckResults findings) {
        try {
            Process process = new ProcessBuilder(systemctl, "show",
                    "--property=MemoryDenyWriteExecute", name)
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start();
            process.onExit().completeOnTimeout(process, TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
            if (process.isAlive()) {
                process.destroyForcibly();
                return;
            }
            try (InputStream out = process.getInputStream()) {
                if (new String(out.readAllBytes(), StandardCharsets.UTF_8).contains("=yes")) {
                    findings.refuse("service", name + " has MemoryDenyWriteExecute=yes, with which"
                            + " Java cannot start. Next: turn it off with systemctl edit " + name);
                }
            }
        } catch (IOException withoutSystemd) {
            return;
        }
    }
}
