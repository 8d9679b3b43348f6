/// The only code of the extension that uses kvd's classes. It runs in kvd's private class loader,
/// and cannot be loaded outside of it. This is not public API. Start with [MemoryServers].
package kv.junit.inside;
