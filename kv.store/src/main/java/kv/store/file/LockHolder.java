package kv.store.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// The process that a lock file names.
///
/// @param pid the text of the file, which may be anything
record LockHolder(String pid) {

    private static final int MAX_BYTES = 64;

    static LockHolder self() {
        return new LockHolder(Long.toString(ProcessHandle.current().pid()));
    }

    static LockHolder read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new LockHolder(
                    new String(in.readNBytes(MAX_BYTES), StandardCharsets.US_ASCII).strip());
        } catch (IOException unreadable) {
            return new LockHolder("");
        }
    }

    private boolean isKnown() {
        return pid.matches("[0-9]{1,18}");
    }

    /// Whether the process is seen to have this very file open. That it lives would prove nothing:
    /// the file may be a copy, and the pid reused or from another container.
    boolean hasOpen(Object fileKey) {
        return isKnown() && !Descriptors.of(pid).leadingTo(fileKey).isEmpty();
    }

    /// Includes the command, because the pid may have been reused by an unrelated process.
    String describe() {
        if (!isKnown()) {
            return "its pid is unknown";
        }
        return ProcessHandle.of(Long.parseLong(pid))
                .flatMap(process -> process.info().command())
                .map(command -> "pid " + pid + ", " + command)
                .orElse("pid " + pid + ", which this user cannot see");
    }
}
