/// Module descriptor for Tink, of which kvd uses one cipher.
module com.google.crypto.tink {
    requires com.google.gson;
    requires com.google.protobuf;
    requires java.logging;

    exports com.google.crypto.tink;
    exports com.google.crypto.tink.subtle;
}
