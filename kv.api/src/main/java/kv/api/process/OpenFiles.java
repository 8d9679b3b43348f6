package kv.api.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;

/// The process's limit for open files, and the parts of it that its users may take. Any thread.
///
/// Connections leave a quarter free. That is enough for two storage engines, as while a snapshot
/// is loaded, to open all that they may.
///
/// @param limit [Integer#MAX_VALUE] if there is none, or the system does not tell it
public record OpenFiles(int limit) {

    private static final Path LIMITS = Path.of("/proc/self/limits");
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
    private static final String ROW = "Max open files";
    private static final int SOFT = 0;

    /// Reads the limit of this process.
    public static OpenFiles ofProcess() {
        return new OpenFiles(soft().orElse(Integer.MAX_VALUE));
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

    /// Counts the descriptors of this process. That takes one more, so all count as used if it
    /// fails.
    public int used() {
        String[] names = DESCRIPTORS.toFile().list();
        return names == null ? limit : names.length;
    }

    /// The descriptors that new connections must leave free.
    public int reserve() {
        return limit / 4;
    }

    /// The files that one storage engine may keep open.
    public int forEngine() {
        return reserve() / 2;
    }

    /// The connections that a port may have even if others have taken the rest.
    public int forEachPort() {
        return limit / 20;
    }
}
