package kv.store.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import kv.store.file.FileAccess.OpenMode;

/// Copies files that end with many zeros, such as preallocated log segments. In the copy, the zeros
/// occupy no disk space. Stateless.
public final class SparseCopy {

    private static final int CHUNK_BYTES = 1 << 20;
    private static final byte[] ZEROS = new byte[CHUNK_BYTES];

    private SparseCopy() {
    }

    /// Copies an open file. The copy is durable on return, but not its name.
    ///
    /// @param copy the path of the copy, where no file exists
    /// @throws IOException if the copy cannot be created
    public static void make(FileAccess files, StoreFile original, Path copy) throws IOException {
        try (StoreFile made = files.open(copy, OpenMode.CREATE_NEW)) {
            ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
            for (long at = 0; original.read(chunk.clear(), at) > 0; at += CHUNK_BYTES) {
                chunk.flip();
                if (!isZero(chunk)) {
                    made.writePart(chunk, at);
                }
            }
            made.extend(original.sizeBytes());
            made.syncAll();
        }
    }

    private static boolean isZero(ByteBuffer chunk) {
        return Arrays.equals(chunk.array(), 0, chunk.limit(), ZEROS, 0, chunk.limit());
    }
}
