package kv.member.upkeep.agreement;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.report.EtcdAgreement;
import kv.member.log.Log;
import kv.store.file.BrokenStore;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;

/// The three numbers of an [EtcdAgreement] on disk, in one line. Blocks.
public record AgreementFile(FileAccess files, Path path) {

    private static final Log LOG = Log.of(AgreementFile.class);
    private static final int MAX_BYTES = 64;

    /// Reads the evidence. Without a readable file, the member claims none.
    Optional<EtcdAgreement> read() {
        try (StoreFile file = files.open(path, OpenMode.READ)) {
            ByteBuffer content = ByteBuffer.allocate(MAX_BYTES);
            file.read(content, 0);
            return Optional.of(StandardCharsets.US_ASCII.decode(content.flip()).toString())
                    .filter(text -> text.matches("\\d{1,18} \\d{1,18} \\d{1,18}\n"))
                    .map(text -> text.strip().split(" "))
                    .map(words -> new EtcdAgreement(Long.parseLong(words[0]),
                            Long.parseLong(words[1]), Long.parseLong(words[2]), false, ""));
        } catch (BrokenStore | IOException | UncheckedIOException missing) {
            return Optional.empty();
        }
    }

    void write(EtcdAgreement agreement) {
        try {
            files.replaceText(path, agreement.followsSinceMs() + " " + agreement.equalRevision()
                    + " " + agreement.equalMs() + "\n");
        } catch (BrokenStore | IOException | UncheckedIOException failed) {
            LOG.warn("could not store the result of the comparison with etcd",
                    "path", path, "error", failed.getMessage());
        }
    }
}
