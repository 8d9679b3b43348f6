/// Module descriptor for the jars of the AWS SDK together. It is open because the SDK finds its
/// resources through a class loader.
open module software.amazon.awssdk.services.s3 {
    requires java.xml;
    requires org.slf4j;

    exports software.amazon.awssdk.awscore;
    exports software.amazon.awssdk.awscore.client.builder;
    exports software.amazon.awssdk.awscore.exception;
    exports software.amazon.awssdk.core;
    exports software.amazon.awssdk.core.checksums;
    exports software.amazon.awssdk.core.client.builder;
    exports software.amazon.awssdk.core.exception;
    exports software.amazon.awssdk.core.sync;
    exports software.amazon.awssdk.http;
    exports software.amazon.awssdk.http.urlconnection;
    exports software.amazon.awssdk.regions;
    exports software.amazon.awssdk.regions.providers;
    exports software.amazon.awssdk.services.s3;
    exports software.amazon.awssdk.services.s3.model;
    exports software.amazon.awssdk.utils;
    exports software.amazon.awssdk.utils.builder;

    // The STS client, which gets a role's credentials, finds its HTTP client as a service.
    // The backup plugin provides that service.
    uses software.amazon.awssdk.http.SdkHttpService;
}
