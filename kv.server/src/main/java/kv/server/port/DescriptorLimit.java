package kv.server.port;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import kv.member.config.RefusedStart;

/// The maximum number of client connections: the process's limit for open files, less a reserve for
/// the server's own files.
public final class DescriptorLimit {

    /// Number of open files that are reserved for the server's own files and peer connections, the
    /// same as in etcd.
    private static final int RESERVED = 150;
    private static final Path LIMITS = Path.of("/proc/self/limits");
    private static final String ROW = "Max open files";
    private static final int SOFT = 0;

    private DescriptorLimit() {
    }

    /// The maximum number of connections for each client listener; [Integer#MAX_VALUE] if the limit
    /// is unlimited or cannot be read.
    ///
    /// @throws RefusedStart with etcd's text if the limit is below the reserve
    public static int connections() {
        OptionalInt limit = soft();
        if (limit.isEmpty()) {
            return Integer.MAX_VALUE;
        }
        if (limit.getAsInt() <= RESERVED) {
            throw RefusedStart.because(
                    "file descriptor limit of etcd process is too low; please set higher",
                    "limit " + limit.getAsInt() + ", at least " + (RESERVED + 1) + " are needed")
                    .advise("raise it with ulimit -n, or LimitNOFILE of the service");
        }
        return limit.getAsInt() - RESERVED;
    }

    /// The limit for open files; empty if it is unlimited or cannot be read.
    public static OptionalInt soft() {
        try {
            return Files.readAllLines(LIMITS).stream().filter(line -> line.startsWith(ROW))
                    .map(line -> line.substring(ROW.length()).strip().split("\\s+")[SOFT])
                    .filter(number -> number.matches("[0-9]{1,9}"))
                    .mapToInt(Integer::parseInt).findFirst();
        } catch (IOException e) {
            return OptionalInt.empty();
        }
    }
}
