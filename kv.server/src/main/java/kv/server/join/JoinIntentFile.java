package kv.server.join;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import kv.member.log.Log;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;

/// The file `member/join.intent`, which records the current step of an unfinished join. It is
/// synced before that step is taken. One thread at a time.
record JoinIntentFile(FileAccess files, Path path) {

    private static final Log LOG = Log.of(JoinIntentFile.class);
    private static final int MAX_BYTES = 64;

    enum Step {
        /// Removing the entry that this member had before it lost its data.
        REMOVE,
        /// Adding a learner, whose id is not known yet. No log has been used for it.
        ADD,
        /// Running as a learner that is to be promoted to voter.
        PROMOTE
    }

    /// @param memberId the member that the step concerns; 0 for [Step#ADD]
    record Intent(Step step, long clusterId, long memberId) {
    }

    /// Reads the intent. A damaged file counts as absent, which is safe because that only withholds
    /// a promotion.
    Optional<Intent> read() {
        if (!files.exists(path)) {
            return Optional.empty();
        }
        try (StoreFile file = files.open(path, OpenMode.READ)) {
            ByteBuffer content = ByteBuffer.allocate((int) Math.min(file.sizeBytes(), MAX_BYTES));
            file.read(content, 0);
            String[] words = StandardCharsets.UTF_8.decode(content.flip()).toString().split("\\s");
            return Optional.of(new Intent(Step.valueOf(words[0]),
                    Long.parseUnsignedLong(words[1], 16), Long.parseUnsignedLong(words[2], 16)));
        } catch (IllegalArgumentException | IndexOutOfBoundsException damaged) {
            LOG.warn("ignoring the damaged record of a join", "path", path);
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + path, e);
        }
    }

    /// Replaces the intent atomically and durably.
    void write(Intent intent) {
        try {
            files.replaceText(path,
                    "%s %x %x\n".formatted(intent.step(), intent.clusterId(), intent.memberId()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + path, e);
        }
    }

    void delete() {
        try {
            files.delete(path);
            files.syncDirectory(path.getParent());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + path, e);
        }
    }
}
