package kv.plugin.backup.s3;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/// Stores backup objects below one path of an S3 bucket. Any thread.
record S3Target(S3Bucket bucket) implements BackupTarget {

    private static final int MAX_PAGE_KEYS = 1000;
    private static final int RANGES_AHEAD = 8;

    @Override
    public void write(String name, Content content) throws IOException {
        var upload = new S3Upload(bucket, name, content.estimatedBytes());
        try {
            content.writeTo(upload);
            upload.complete();
        } finally {
            upload.abortIfUnfinished();
        }
    }

    @Override
    public InputStream read(String name) throws IOException {
        return new S3Download(bucket, name, 1);
    }

    @Override
    public InputStream readAhead(String name) throws IOException {
        return new S3Download(bucket, name, RANGES_AHEAD);
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        var request = ListObjectsV2Request.builder().bucket(bucket.name())
                .prefix(bucket.key(prefix))
                .startAfter(after.isEmpty() ? null : bucket.key(after));
        int folder = bucket.key("").length();
        List<StoredObject> found = new ArrayList<>();
        String lastKey = "";
        boolean more;
        do {
            ListObjectsV2Request next =
                    request.maxKeys(Math.min(MAX_PAGE_KEYS, limit - found.size())).build();
            ListObjectsV2Response page = bucket.call("list", prefix, s3 -> s3.listObjectsV2(next));
            // Other tools mark folders with empty objects.
            page.contents().stream().filter(object -> !object.key().endsWith("/")).forEach(object ->
                    found.add(new StoredObject(object.key().substring(folder), object.size())));
            String token = page.nextContinuationToken();
            boolean hasToken = token != null && !token.isEmpty();
            more = hasToken || Boolean.TRUE.equals(page.isTruncated());
            String pageEnd = page.contents().isEmpty() ? lastKey : page.contents().getLast().key();
            if (more && (hasToken ? token.equals(next.continuationToken())
                    : pageEnd.equals(lastKey))) {
                throw new IOException("cannot list " + bucket.key(prefix)
                        + ": the server says that the list goes on, but does not continue it");
            }
            lastKey = pageEnd;
            // Some servers cut a list without giving a token.
            request.continuationToken(hasToken ? token : null)
                    .startAfter(hasToken ? next.startAfter() : lastKey);
        } while (more && found.size() < limit);
        return found;
    }

    @Override
    public void delete(String name) throws IOException {
        try {
            bucket.call("delete", name, s3 -> s3.deleteObject(
                    request -> request.bucket(bucket.name()).key(bucket.key(name))));
        } catch (NoSuchFileException _) {
            // Amazon reports success for a missing object, and some others do not
        }
    }

    @Override
    public void close() throws IOException {
        bucket.close();
    }
}
