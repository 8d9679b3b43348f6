/// Conformance tests for plugins. A plugin extends a test class and defines its provider.
///
/// The module is open because JUnit uses reflection. It only depends on `kv.api`, so that plugins
/// of third parties can use it.
open module kv.tck {
    requires transitive kv.api;
    requires transitive org.junit.jupiter.api;
    // Only for the messages of the protocol tests. A plugin may use another version of protobuf.
    requires com.google.protobuf;

    // The conformance tests for storage engines, backup targets and protocols.
    exports kv.tck;
    exports kv.tck.backup;
    exports kv.tck.protocol;
}
