package kv.plugin.backup.s3;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import kv.net.FileThreads;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;

/// Loads credentials from the AWS SDK's default sources. Some are files, so they are read on one of
/// the [FileThreads] and not on the virtual thread of a request. Any thread.
final class S3Credentials implements AwsCredentialsProvider, AutoCloseable {

    private final ExecutorService fileThread = FileThreads.serial("kvd-s3-files");
    private final DefaultCredentialsProvider sources = DefaultCredentialsProvider.builder().build();

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            return runOnFileThread(sources::resolveCredentials);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure
                    : SdkClientException.create("cannot load credentials", e.getCause());
        } catch (InterruptedException e) {
            throw SdkClientException.create("interrupted while loading credentials", e);
        }
    }

    /// Runs a step that may read files, and waits for it.
    <T> T runOnFileThread(Callable<T> step) throws ExecutionException, InterruptedException {
        Future<T> result = fileThread.submit(step);
        try {
            return result.get();
        } finally {
            result.cancel(true);
        }
    }

    @Override
    public void close() {
        sources.close();
    }
}
