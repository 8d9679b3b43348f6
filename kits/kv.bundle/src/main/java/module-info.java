/// A server for any Java program. kvd and its libraries are jars inside this module, so they cannot
/// conflict with those of the program. Start with [kv.bundle.KvdServer].
module kv.bundle {
    // JDK modules that the bundled jars need. On a module path, Java omits modules that no module
    // requires.
    requires java.logging;
    requires java.management;
    requires java.naming;
    requires jdk.httpserver;
    requires jdk.jfr;
    requires jdk.management;
    requires jdk.net;
    requires jdk.unsupported;

    exports kv.bundle;
    // This export is only for kv.junit. It is unqualified, because the tests of a modular program
    // have kv.junit on the class path.
    exports kv.bundle.loader;
}
