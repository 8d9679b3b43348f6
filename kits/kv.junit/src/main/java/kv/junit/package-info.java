/// A JUnit Jupiter extension that runs a cluster in the JVM of a test. Start with [KvdCluster].
///
/// kvd and its libraries come from `kv.bundle`, which keeps them away from the class path of the
/// test. `kv.junit.inside` runs beside them, in `ClusterLoader`, and `kv.junit.bridge` is all that
/// the two sides share. Only this package is public API.
package kv.junit;
