/// A backup target in a bucket, through the AWS SDK. The SDK is loaded at the first request.
///
/// Start with [S3Target]. [S3Upload] and [S3Download] move an object in bounded memory, and
/// [S3Bucket] limits the time of each request.
///
/// Not here: the rules for all targets (`kv.api.spi.backup`).
package kv.plugin.backup.s3;
