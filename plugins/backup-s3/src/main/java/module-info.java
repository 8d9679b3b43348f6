/// Keeps backups in a bucket of Amazon S3 or of a compatible server: `--backup-url s3://BUCKET`.
///
/// It only stores, lists and deletes objects. Its provider is the place to start reading.
///
/// Not here: the format, compression, encryption and retention of backups, which kvd adds.
module kv.plugin.backup.s3 {
    requires kv.api;
    requires kv.net;
    requires software.amazon.awssdk.services.s3;

    // In the image, the module above contains the whole SDK.
    requires static software.amazon.awssdk.auth;
    requires static software.amazon.awssdk.awscore;
    requires static software.amazon.awssdk.core;
    requires static software.amazon.awssdk.http;
    requires static software.amazon.awssdk.http.urlconnection;
    requires static software.amazon.awssdk.identity.spi;
    requires static software.amazon.awssdk.regions;
    requires static software.amazon.awssdk.utils;

    provides kv.api.spi.backup.BackupProvider with kv.plugin.backup.s3.S3Provider;
    provides software.amazon.awssdk.http.SdkHttpService with kv.plugin.backup.s3.StsHttpService;
}
