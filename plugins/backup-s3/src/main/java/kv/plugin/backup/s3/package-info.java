/// A backup target in a bucket, through the AWS SDK. The SDK is loaded at the first request.
package kv.plugin.backup.s3;
