package kv.plugin.backup.s3;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/// Creates and configures the S3 client of the AWS SDK.
final class S3ClientFactory {

    private S3ClientFactory() {
    }

    /// Creates the client. May block, because the SDK may ask the machine for its region.
    static S3Client create(S3Url url, Duration timeout, Optional<Path> caFile,
            S3Credentials credentials) throws IOException {
        S3Trust trust = caFile.isPresent() ? S3Trust.ofFile(caFile.get()) : S3Trust.ofSystem();
        // A connection that stays silent times out early enough for two more attempts.
        var http = new S3HttpClient(trust, timeout.dividedBy(10), timeout.dividedBy(3));
        // Many compatible servers refuse or store the SDK's chunks and trailing checksums, so
        // requests have a plain body and Content-MD5.
        S3ClientBuilder builder = S3Client.builder().httpClient(http).region(region(url))
                .credentialsProvider(credentials)
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.pathStyleAccessEnabled(url.pathStyle())
                        .chunkedEncodingEnabled(false).expectContinueEnabled(false));
        url.endpoint().ifPresent(builder::endpointOverride);
        return builder.build();
    }

    private static Region region(S3Url url) throws IOException {
        try {
            return url.region().map(Region::of)
                    .orElseGet(() -> new DefaultAwsRegionProviderChain().getRegion());
        } catch (SdkClientException e) {
            throw new IOException("the region is unknown; add ?region=NAME to the URL, or set "
                    + "AWS_REGION; most other servers than Amazon's take us-east-1", e);
        }
    }
}
