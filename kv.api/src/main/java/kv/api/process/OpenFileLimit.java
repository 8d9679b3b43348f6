package kv.api.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;

/// The process's limit for open files, and how it is divided among connections and storage engines.
/// Any thread.
///
/// Connections leave a quarter of the limit free. That lets two storage engines, as exist while a
/// snapshot is loaded, each open their maximum of files.
///
/// @param limit the maximum number of open files; [Integer#MAX_VALUE] if unlimited or unknown
public record OpenFileLimit(int limit) {

    private static final Path LIMITS_FILE = Path.of("/proc/self/limits");
    private static final Path DESCRIPTOR_DIRECTORY = Path.of("/proc/self/fd");
    private static final String LIMIT_ROW_PREFIX = "Max open files";
    private static final int SOFT_LIMIT_COLUMN = 0;

    /// Reads the limit of this process.
    public static OpenFileLimit ofProcess() {
        return new OpenFileLimit(softLimit().orElse(Integer.MAX_VALUE));
    }

    /// The soft limit for open files; empty if it is unlimited or cannot be read.
    public static OptionalInt softLimit() {
        try {
            return Files.readAllLines(LIMITS_FILE).stream()
                    .filter(line -> line.startsWith(LIMIT_ROW_PREFIX))
                    .map(line -> line.substring(LIMIT_ROW_PREFIX.length()).strip()
                            .split("\\s+")[SOFT_LIMIT_COLUMN])
                    .filter(number -> number.matches("[0-9]{1,9}"))
                    .mapToInt(Integer::parseInt).findFirst();
        } catch (IOException e) {
            return OptionalInt.empty();
        }
    }

    /// Counts the open file descriptors of this process. Counting needs a descriptor itself, so a
    /// failure is reported as all descriptors being in use.
    public int usedCount() {
        String[] names = DESCRIPTOR_DIRECTORY.toFile().list();
        return names == null ? limit : names.length;
    }

    /// The number of file descriptors that new connections must leave free.
    public int reservedCount() {
        return limit / 4;
    }

    /// The number of files that one storage engine may keep open.
    public int maxFilesPerEngine() {
        return reservedCount() / 2;
    }

    /// The number of connections that each port may have even if other ports have used up the
    /// limit.
    public int minConnectionsPerPort() {
        return limit / 20;
    }
}
