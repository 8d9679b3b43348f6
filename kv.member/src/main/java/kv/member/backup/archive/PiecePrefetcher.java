package kv.member.backup.archive;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Reads log pieces of the backup in advance, because a day has 43,200 of them and each request
/// waits for the network. One thread at a time.
final class PiecePrefetcher {

    private static final int MAX_PIECES = 16;
    /// The approximate total size of prefetched pieces, so that fewer are prefetched if they are
    /// large.
    private static final long MAX_BYTES = 16 << 20;

    private final BackupArchive archive;
    private final Optional<Executor> threads;
    private final Map<BackupPiece, CompletableFuture<Optional<LogPiece>>> prefetches =
            new HashMap<>();

    /// @param threads empty to read nothing in advance
    PiecePrefetcher(BackupArchive archive, Optional<Executor> threads) {
        this.archive = archive;
        this.threads = threads;
    }

    /// Reads a piece, and begins to read some of those that will be needed next.
    LogPiece read(BackupPiece piece, Collection<BackupPiece> later) throws IOException {
        Optional<LogPiece> ready =
                Optional.ofNullable(prefetches.remove(piece)).flatMap(CompletableFuture::join);
        LogPiece read = ready.isPresent() ? ready.get() : archive.readLog(piece);
        prefetches.keySet().removeIf(other -> other.lastIndex() <= piece.lastIndex());
        long count =
                Math.clamp(MAX_BYTES / (PieceCodec.sizeBytes(read.entries()) + 1), 1, MAX_PIECES);
        threads.ifPresent(executor -> later.stream().limit(count).forEach(next ->
                prefetches.computeIfAbsent(next,
                        absent -> CompletableFuture.supplyAsync(() -> tryRead(next), executor))));
        return read;
    }

    /// Reads a piece in advance; empty after a failure. The piece is then read again when it is
    /// needed, and the failure is reported at that point.
    private Optional<LogPiece> tryRead(BackupPiece piece) {
        try {
            return Optional.of(archive.readLog(piece));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
