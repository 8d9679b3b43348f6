/// A program that runs on the module path.
module example {
    requires java.net.http;
    requires kv.bundle;
}
