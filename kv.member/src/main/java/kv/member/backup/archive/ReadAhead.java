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
final class ReadAhead {

    private static final int MAX_PIECES = 16;
    /// The approximate total size of prefetched pieces, so that fewer are prefetched if they are
    /// large.
    private static final long MAX_BYTES = 16 << 20;

    private final Archive archive;
    private final Optional<Executor> threads;
    private final Map<Piece, CompletableFuture<Optional<LogPiece>>> begun = new HashMap<>();

    /// @param threads empty to read nothing in advance
    ReadAhead(Archive archive, Optional<Executor> threads) {
        this.archive = archive;
        this.threads = threads;
    }

    /// Reads a piece, and begins to read some of those that will be needed next.
    LogPiece read(Piece piece, Collection<Piece> later) throws IOException {
        Optional<LogPiece> ready =
                Optional.ofNullable(begun.remove(piece)).flatMap(CompletableFuture::join);
        LogPiece read = ready.isPresent() ? ready.get() : archive.readLog(piece);
        begun.keySet().removeIf(other -> other.last() <= piece.last());
        long count =
                Math.clamp(MAX_BYTES / (PieceCodec.sizeBytes(read.entries()) + 1), 1, MAX_PIECES);
        threads.ifPresent(executor -> later.stream().limit(count).forEach(next ->
                begun.computeIfAbsent(next,
                        _ -> CompletableFuture.supplyAsync(() -> attempt(next), executor))));
        return read;
    }

    /// Reads a piece in advance; empty after a failure. The piece is then read again when it is
    /// needed, and the failure is reported at that point.
    private Optional<LogPiece> attempt(Piece piece) {
        try {
            return Optional.of(archive.readLog(piece));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
