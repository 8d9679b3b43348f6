/// The interfaces between the JUnit extension and kvd's private class loader. They use only types
/// of the JDK, and `kv.junit.inside` implements them. This is not public API.
package kv.junit.bridge;
