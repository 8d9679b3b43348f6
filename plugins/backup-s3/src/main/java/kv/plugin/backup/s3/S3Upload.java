package kv.plugin.backup.s3;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/// Writes one S3 object. It buffers one [UploadPartBuffer]; an object that needs more becomes a
/// multipart upload. One thread.
final class S3Upload extends OutputStream {

    /// A server may need minutes to join the parts, so it gets a further timeout for this many.
    private static final int PARTS_PER_TIMEOUT = 250;

    private final S3Bucket bucket;
    private final String name;
    private final long estimatedBytes;
    private final List<CompletedPart> sentParts = new ArrayList<>();
    private UploadPartBuffer part;

    /// Null unless a multipart upload is unfinished.
    private String uploadId;

    S3Upload(S3Bucket bucket, String name, long estimatedBytes) {
        this.bucket = bucket;
        this.name = name;
        this.estimatedBytes = estimatedBytes;
        part = new UploadPartBuffer(estimatedBytes);
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int done = 0;
        while (done < length) {
            if (part.isFull()) {
                sendPart();
            }
            done += part.add(bytes, offset + done, length - done);
        }
    }

    private void sendPart() throws IOException {
        if (uploadId == null) {
            uploadId = bucket.call("write", name, s3 -> s3.createMultipartUpload(
                    request -> request.bucket(bucket.name()).key(bucket.key(name)))).uploadId();
        }
        int number = sentParts.size() + 1;
        String md5 = part.md5();
        RequestBody body = part.body();
        String tag = bucket.call("write", name, s3 -> s3.uploadPart(
                request -> request.bucket(bucket.name()).key(bucket.key(name)).uploadId(uploadId)
                        .partNumber(number).contentMD5(md5), body)).eTag();
        sentParts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        part = new UploadPartBuffer(estimatedBytes);
    }

    /// Makes the object visible.
    void complete() throws IOException {
        if (uploadId == null) {
            String md5 = part.md5();
            RequestBody body = part.body();
            bucket.call("write", name, s3 -> s3.putObject(request -> request.bucket(bucket.name())
                    .key(bucket.key(name)).contentMD5(md5), body));
            return;
        }
        sendPart();
        int timeoutFactor = 1 + sentParts.size() / PARTS_PER_TIMEOUT;
        bucket.call("write", name, timeoutFactor, s3 -> s3.completeMultipartUpload(
                request -> request.bucket(bucket.name()).key(bucket.key(name)).uploadId(uploadId)
                        .multipartUpload(upload -> upload.parts(sentParts))));
        uploadId = null;
    }

    /// Frees the parts at the server. It does not wait, because the server may be why the upload
    /// has failed.
    void abortIfUnfinished() throws IOException {
        if (uploadId != null) {
            bucket.start(s3 -> s3.abortMultipartUpload(request ->
                    request.bucket(bucket.name()).key(bucket.key(name)).uploadId(uploadId)));
        }
    }
}
