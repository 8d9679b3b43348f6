/// A JUnit Jupiter extension that runs a cluster in the JVM of a test. Start with
/// [kv.junit.KvdCluster].
///
/// The server and its libraries are not in this module, but in `kv.bundle`. So the test and its
/// client keep their own Netty and protobuf.
module kv.junit {
    requires transitive org.junit.jupiter.api;
    requires java.logging;
    requires kv.bundle;
    // For kv.junit.inside, which finds them in kv.bundle when it runs.
    requires static com.google.protobuf;
    requires static kv.plugin.transport.memory;
    requires static kv.server;
    requires static kv.transport;

    exports kv.junit;
}
