/// What the extension and kvd's private class loader share: interfaces that use only types of the
/// JDK. This is not public API. `kv.junit.inside` implements them.
package kv.junit.bridge;
