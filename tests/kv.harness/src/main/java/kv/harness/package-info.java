/// Starts and controls the servers and commands for tests of the linked image.
///
/// ```java
/// try (ProcessCluster cluster = ProcessCluster.ofThree(folder).start()) {
///     cluster.leader().kill();
///     assertEquals("OK\n", cluster.leader().etcdctl().succeed("put", "a", "1"));
/// }
/// ```
///
/// A [ProcessMember] is a process of a [ServerProgram], kvd or etcd, alone or in a
/// [ProcessCluster]. A [HostedMember] starts faster, in a JVM that is used again. Every other
/// program is an [ExternalCommand], which either runs to its end and gives a [CommandResult], or is
/// started as a [RunningProcess]. The [LinkedImage] has kvd's own programs, and [ExternalProgram]
/// finds those of the machine. [Await] waits for a condition.
///
/// Where a method takes the words of a command line as objects, each object stands for its
/// `toString()`, and a list for its elements. Everything listens on free ports of the loopback
/// interface.
///
/// A process of kvd costs one to two seconds of CPU. A `HostedMember` costs less once its JVM is
/// warm, but has no log, signals or exit code, and does not use the launcher. A [PemCertificate] is
/// made with `openssl`.
package kv.harness;
