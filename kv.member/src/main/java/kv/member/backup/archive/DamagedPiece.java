package kv.member.backup.archive;

import java.io.IOException;
import kv.api.spi.backup.UnreadableObject;

/// Thrown if a backup piece is missing, unreadable or inconsistent with the others. Retrying does
/// not help.
public final class DamagedPiece extends IOException {

    private static final long serialVersionUID = 1L;

    DamagedPiece(String message) {
        super(message);
    }

    DamagedPiece(BackupPiece piece, String problem) {
        super(piece.name() + " " + problem);
    }

    DamagedPiece(UnreadableObject cause) {
        super(cause.getMessage(), cause);
    }

    /// Whether the piece could not be decrypted, or is not encrypted although it must be.
    public boolean failedToDecrypt() {
        return getCause() instanceof UnreadableObject;
    }

    static DamagedPiece missing(BackupHistory history, long first, long last) {
        return new DamagedPiece("the entries " + first + " to " + last + " of history "
                + history.id() + " are missing");
    }

    /// Converts an exception of a decoder.
    static DamagedPiece of(BackupPiece piece, Exception cause) {
        return cause instanceof DamagedPiece damaged ? damaged
                : new DamagedPiece(piece, "is damaged: " + cause.getMessage());
    }
}
