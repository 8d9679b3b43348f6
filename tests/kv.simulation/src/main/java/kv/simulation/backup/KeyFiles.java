package kv.simulation.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The key files of a change from an old key to a new one. They are real files.
///
/// @param steps with the old key, both, both with the new one first, and the new one. Empty if the
///     backup is not encrypted
public record KeyFiles(List<Path> steps) {

    /// Those of a backup in clear.
    public static final KeyFiles NONE = new KeyFiles(List.of());

    private static final String OLD = "A".repeat(43) + "=\n";
    private static final String NEW = "Q".repeat(43) + "=\n";

    /// Writes the files.
    public static KeyFiles in(Path directory) {
        try {
            return new KeyFiles(List.of(Files.writeString(directory.resolve("old.key"), OLD),
                    Files.writeString(directory.resolve("old-new.key"), OLD + NEW),
                    Files.writeString(directory.resolve("new-old.key"), NEW + OLD),
                    Files.writeString(directory.resolve("new.key"), NEW)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A file with all keys.
    public Optional<Path> all() {
        return steps.stream().skip(1).findFirst();
    }
}
