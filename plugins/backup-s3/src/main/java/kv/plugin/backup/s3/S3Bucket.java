package kv.plugin.backup.s3;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Sends requests to an S3 bucket, each within a time limit. Any thread.
///
/// A request runs on a virtual thread, whose interrupt closes the socket. Nothing else ends a write
/// to a server that has stopped reading.
final class S3Bucket {

    private final S3Url url;
    private final Duration timeout;
    private final Optional<Path> caFile;
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("kvd-s3").factory());
    private final S3Credentials credentials = new S3Credentials();
    private final Lock clientLock = new ReentrantLock();
    private volatile S3Client client;

    S3Bucket(S3Url url, Duration timeout, Optional<Path> caFile) {
        this.url = url;
        this.timeout = timeout;
        this.caFile = caFile;
    }

    String name() {
        return url.bucket();
    }

    /// The key of an object in the bucket.
    String key(String object) {
        return url.folder() + object;
    }

    /// Sends a request, and waits for its response.
    ///
    /// @param verb says what is done to the object, for messages
    <T> T call(String verb, String object, Function<S3Client, T> request) throws IOException {
        return call(verb, object, 1, request);
    }

    /// Sends a request that may take a multiple of the usual time.
    <T> T call(String verb, String object, int timeoutFactor, Function<S3Client, T> request)
            throws IOException {
        return await(verb, object, timeoutFactor, start(request));
    }

    /// Waits for the response to a request from [#start].
    <T> T await(String verb, String object, int timeoutFactor, Future<T> response)
            throws IOException {
        String failed = "cannot " + verb + " " + url + object + ": ";
        try {
            return response.get(timeoutFactor * timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof NoSuchKeyException ? new NoSuchFileException(object)
                    : new IOException(failed + reason(e.getCause()), e.getCause());
        } catch (TimeoutException e) {
            throw new IOException(failed + "no response within s3.timeout", e);
        } catch (InterruptedException _) {
            throw new InterruptedIOException(failed + "interrupted");
        } finally {
            response.cancel(true);
        }
    }

    /// Sends a request without waiting.
    <T> Future<T> start(Function<S3Client, T> request) throws IOException {
        try {
            return threads.submit(() -> request.apply(client()));
        } catch (RejectedExecutionException e) {
            throw new IOException("the target " + url + " is closed", e);
        }
    }

    private S3Client client() throws IOException, InterruptedException {
        clientLock.lockInterruptibly();
        try {
            if (client == null) {
                client = credentials.runOnFileThread(() ->
                        S3ClientFactory.create(url, timeout, caFile, credentials));
            }
            return client;
        } catch (ExecutionException e) {
            throw new IOException(reason(e.getCause()), e.getCause());
        } finally {
            clientLock.unlock();
        }
    }

    private static String reason(Throwable failure) {
        if (failure instanceof S3Exception refusal && refusal.awsErrorDetails() != null) {
            return "status " + refusal.statusCode() + ", " + describe(refusal);
        }
        String text = failure instanceof Error ? failure.toString() : "" + failure.getMessage();
        // The SDK's text has a sentence for each source that it has tried.
        return text.startsWith("Unable to load credentials from any") ? "no credentials; set "
                + "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or give the process a role. The "
                + "sources said: " + text.substring(text.indexOf(": [") + 2) : text;
    }

    private static String describe(S3Exception refusal) {
        String code = refusal.awsErrorDetails().errorCode();
        String message = refusal.awsErrorDetails().errorMessage();
        if (code != null) {
            return message == null ? code : code + ": " + message;
        }
        return switch (refusal.statusCode()) {
            case HttpURLConnection.HTTP_ENTITY_TOO_LARGE -> "the request is too large; a proxy in"
                    + " front of the bucket must allow 8 MiB, and more for snapshots above 70 GiB"
                    + " (nginx: client_max_body_size)";
            case HttpURLConnection.HTTP_PROXY_AUTH ->
                    "the proxy needs a login; check USER:PASSWORD@ in HTTP_PROXY";
            default -> "not a response of S3; check the URL's endpoint, a proxy in front of the"
                    + " bucket, and HTTP_PROXY and NO_PROXY";
        };
    }

    /// Gives running requests, such as the abort of an upload, a second to finish.
    void close() throws InterruptedIOException {
        threads.shutdown();
        try {
            threads.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            throw new InterruptedIOException("interrupted while closing " + url);
        } finally {
            threads.shutdownNow();
            Optional.ofNullable(client).ifPresent(S3Client::close);
        }
    }
}
