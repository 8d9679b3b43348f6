package kv.daemon.init;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.api.process.DurableFile;

/// What `kvd init undo` needs. It has a file of its own, because kvd 0.8.0 refuses a description
/// with further fields.
///
/// The file's first line has the command's name, its time, and a checksum of the description that
/// the command has made. The earlier description follows.
///
/// @param name the command, such as `revoke`
/// @param before the description before the command
record LastChange(String name, Instant time, ClusterDescription before) {

    private static final String FILE = "authorities/last-change";
    private static final Pattern CONTENT =
            Pattern.compile("([a-z]+) (\\d{1,12}) (\\w+)\\r?\\n(.*)", Pattern.DOTALL);

    /// @return empty if the file is missing or damaged, or did not lead to this description, as
    ///     after an undo or a command of an earlier release
    static Optional<LastChange> read(Path root, ClusterDescription present) throws IOException {
        Matcher parts = CONTENT.matcher(WrittenFiles.read(root.resolve(FILE)));
        if (!parts.matches() || !parts.group(3).equals(present.contentChecksum())) {
            return Optional.empty();
        }
        try {
            return Optional.of(new LastChange(parts.group(1),
                    Instant.ofEpochSecond(Long.parseLong(parts.group(2))),
                    ClusterDescription.parse(parts.group(4), root.resolve(FILE))));
        } catch (InitRefusal damaged) {
            return Optional.empty(); // must not block a revocation or a recovery
        }
    }

    void save(Path root, ClusterDescription result) throws IOException {
        DurableFile.write(root.resolve(FILE), DurableFile.PRIVATE, name + " "
                + time.getEpochSecond() + " " + result.contentChecksum() + "\n" + before.json());
    }

    String describe() {
        return "kvd init " + name + " of " + time;
    }
}
