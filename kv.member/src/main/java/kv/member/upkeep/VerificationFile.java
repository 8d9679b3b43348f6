package kv.member.upkeep;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kv.member.log.Log;
import kv.store.engine.RowCheck;
import kv.store.file.CheckedFile;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;

/// The position of an unfinished [FileVerification], which may take longer than a member runs. No
/// failure of this file affects the member. One thread at a time.
final class VerificationFile {

    private static final Log LOG = Log.of(VerificationFile.class);
    private static final int FORMAT = 1;

    private final CheckedFile file;

    VerificationFile(FileAccess files, Path dataDirectory) {
        file = new CheckedFile(files, DataDirectory.verification(dataDirectory));
    }

    Optional<RowCheck> read() {
        try {
            return !file.files().exists(file.path()) ? Optional.empty() : file.read(in ->
                    in.readInt() == FORMAT ? Optional.of(RowCheck.read(in)) : Optional.empty());
        } catch (IOException unusable) {
            warn(unusable);
            return Optional.empty();
        }
    }

    void write(RowCheck position) {
        try {
            file.writeDurably(out -> {
                out.writeInt(FORMAT);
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
