package kv.member.upkeep;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kv.member.log.Log;
import kv.store.engine.RowScrubber;
import kv.store.file.CheckedFile;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;

/// The position of an unfinished [FileVerification], which may take longer than a member runs. No
/// failure of this file affects the member. One thread at a time.
final class VerificationPositionFile {

    private static final Log LOG = Log.of(VerificationPositionFile.class);
    private static final int FORMAT_VERSION = 1;

    private final CheckedFile file;

    VerificationPositionFile(FileAccess files, Path dataDirectory) {
        file = new CheckedFile(files, DataDirectory.verification(dataDirectory));
    }

    /// @return empty if the file is missing, damaged or invalid
    Optional<RowScrubber> read(long memoryBytes) {
        try {
            return !file.files().exists(file.path()) ? Optional.empty() : file.read(in ->
                    in.readInt() == FORMAT_VERSION
                            ? Optional.of(RowScrubber.read(in, memoryBytes)) : Optional.empty());
        } catch (IOException unusable) {
            warn(unusable);
            return Optional.empty();
        }
    }

    void write(RowScrubber position) {
        try {
            file.writeDurably(out -> {
                out.writeInt(FORMAT_VERSION);
                position.write(out);
            });
        } catch (IOException failed) {
            warn(failed);
        }
    }

    void delete() {
        try {
            if (file.files().exists(file.path())) {
                file.files().delete(file.path());
            }
        } catch (IOException failed) {
            warn(failed);
        }
    }

    private void warn(IOException failed) {
        LOG.warn("could not use the file with the position of the verification",
                "path", file.path(), "error", failed.getMessage());
    }
}
