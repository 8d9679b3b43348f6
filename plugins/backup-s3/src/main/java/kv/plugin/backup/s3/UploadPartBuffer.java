package kv.plugin.backup.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.utils.Md5Utils;

/// Buffers the body of one upload request in small arrays: a small object takes little memory, and
/// a large one needs no contiguous heap. One thread fills it before others read it.
final class UploadPartBuffer {

    /// The size of a full part, for an object of up to 70 GiB.
    static final int MIN_CAPACITY_BYTES = 8 << 20;
    /// S3 allows 10,000 parts. The rest is left for an object that exceeds its estimate.
    private static final int PLANNED_PARTS = 9_000;
    private static final int CHUNK_BYTES = 32 << 10;

    private final List<byte[]> chunks = new ArrayList<>();
    private final int capacityBytes;
    private int sizeBytes;

    /// @param objectBytes the estimated size of the whole object. Parts cannot grow during the
    ///     upload instead, because some servers demand parts of equal size
    UploadPartBuffer(long objectBytes) {
        long chunkCount = Math.ceilDiv(objectBytes / PLANNED_PARTS, CHUNK_BYTES);
        capacityBytes = Math.max(MIN_CAPACITY_BYTES, Math.toIntExact(chunkCount * CHUNK_BYTES));
    }

    boolean isFull() {
        return sizeBytes == capacityBytes;
    }

    /// Copies some of the bytes into the part, and returns how many. The part must not be full.
    int add(byte[] bytes, int offset, int length) {
        int used = sizeBytes % CHUNK_BYTES;
        if (used == 0) {
            chunks.add(new byte[CHUNK_BYTES]);
        }
        int count = Math.min(length, CHUNK_BYTES - used);
        System.arraycopy(bytes, offset, chunks.getLast(), used, count);
        sizeBytes += count;
        return count;
    }

    /// A request body that the SDK can send again in a retry.
    RequestBody body() {
        return RequestBody.fromContentProvider(this::stream, sizeBytes, "application/octet-stream");
    }

    /// The value of Content-MD5, with which the server refuses bytes that changed on the way.
    String md5() throws IOException {
        return Md5Utils.md5AsBase64(stream());
    }

    private InputStream stream() {
        List<InputStream> streams = new ArrayList<>();
        for (int offset = 0; offset < sizeBytes; offset += CHUNK_BYTES) {
            streams.add(new ByteArrayInputStream(chunks.get(offset / CHUNK_BYTES), 0,
                    Math.min(CHUNK_BYTES, sizeBytes - offset)));
        }
        return new SequenceInputStream(Collections.enumeration(streams));
    }
}
