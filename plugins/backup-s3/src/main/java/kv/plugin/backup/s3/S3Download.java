package kv.plugin.backup.s3;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Future;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Reads one S3 object in byte ranges. So a broken connection repeats only one range, and no
/// connection stays open while the reader is busy. One thread.
final class S3Download extends InputStream {

    /// The first range is short, because some readers need only a header.
    private static final int FIRST_RANGE_BYTES = 1 << 20;
    private static final int LATER_RANGE_BYTES = 3 << 20;
    private static final int RANGE_NOT_SATISFIABLE = 416;

    /// @param endOffset the offset after the range
    /// @param objectBytes the size of the whole object
    /// @param etag the object's ETag
    private record Range(ByteBuffer bytes, long endOffset, long objectBytes, String etag) {
    }

    private final S3Bucket bucket;
    private final String name;
    private final int maxRequests;
    /// The requests for the ranges that follow `range`, in their order.
    private final Deque<Future<Range>> requests = new ArrayDeque<>();
    private Range range;

    /// @param maxRequests how many ranges are requested at a time once the first is used up
    S3Download(S3Bucket bucket, String name, int maxRequests) throws IOException {
        this.maxRequests = maxRequests;
        this.bucket = bucket;
        this.name = name;
        range = bucket.call("read", name, s3 -> fetch(s3, 0, FIRST_RANGE_BYTES, null));
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? range.bytes().get() & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length > 0 && !hasMore()) {
            return -1;
        }
        int count = Math.min(length, range.bytes().remaining());
        range.bytes().get(into, offset, count);
        return count;
    }

    /// Skips without a download, so that a restore can resume in the middle of a large snapshot.
    @Override
    public long skip(long count) {
        long position = range.endOffset() - range.bytes().remaining();
        long skipped = Math.clamp(count, 0, range.objectBytes() - position);
        if (skipped <= range.bytes().remaining()) {
            range.bytes().position(range.bytes().position() + (int) skipped);
        } else {
            cancelRequests();
            range = new Range(
                    ByteBuffer.allocate(0), position + skipped, range.objectBytes(), range.etag());
        }
        return skipped;
    }

    private boolean hasMore() throws IOException {
        if (!range.bytes().hasRemaining() && range.endOffset() < range.objectBytes()) {
            try {
                requestNextRanges();
                range = bucket.await("read", name, 1, requests.remove());
            } catch (IOException failed) {
                cancelRequests(); // they do not follow the current range
                throw failed;
            }
        }
        return range.bytes().hasRemaining();
    }

    private void requestNextRanges() throws IOException {
        String etag = range.etag();
        while (requests.size() < maxRequests) {
            long from = range.endOffset() + (long) requests.size() * LATER_RANGE_BYTES;
            if (from >= range.objectBytes()) {
                return;
            }
            requests.add(bucket.start(s3 -> fetch(s3, from, LATER_RANGE_BYTES, etag)));
        }
    }

    private void cancelRequests() {
        requests.forEach(request -> request.cancel(true));
        requests.clear();
    }

    @Override
    public void close() {
        cancelRequests();
    }

    /// @param tag the ETag of earlier ranges, or null; keeps two versions of the object apart
    private Range fetch(S3Client s3, long from, int length, String tag) {
        try {
            return s3.getObject(request -> request.bucket(bucket.name()).key(bucket.key(name))
                            .range("bytes=" + from + "-" + (from + length - 1)).ifMatch(tag),
                    (response, body) -> receive(response, body, from, length));
        } catch (S3Exception e) {
            if (from == 0 && e.statusCode() == RANGE_NOT_SATISFIABLE) {
                return new Range(ByteBuffer.allocate(0), 0, 0, null); // the object is empty
            }
            throw e;
        }
    }

    private static Range receive(GetObjectResponse response, InputStream body, long from,
            int length) throws IOException {
        String given = response.contentRange();
        long size = given == null ? response.contentLength()
                : Long.parseLong(given.substring(given.indexOf('/') + 1));
        if (given == null ? from > 0 || size > length : !given.startsWith("bytes " + from + "-")) {
            throw new IOException("the server does not serve ranges of objects");
        }
        byte[] bytes = new byte[(int) Math.min(length, size - from)];
        try {
            new DataInputStream(body).readFully(bytes);
        } catch (IOException e) {
            throw RetryableException.create("the response has broken off: " + e, e);
        }
        return new Range(ByteBuffer.wrap(bytes), from + bytes.length, size, response.eTag());
    }
}
