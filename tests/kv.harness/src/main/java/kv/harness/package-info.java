/// Starts and controls what the tests of the linked image run.
///
/// ```java
/// try (Cluster cluster = Cluster.ofThree(folder).start()) {
///     cluster.leader().kill();
///     assertEquals("OK\n", cluster.leader().etcdctl().succeed("put", "a", "1"));
/// }
/// ```
///
/// A [Member] is a process of a [Program], kvd or etcd, alone or in a [Cluster]. A [HostedMember]
/// starts faster, in a JVM that is used again. Every other program is a [Command], which either
/// runs to its [Outcome] or stays [Running]. The [Image] has kvd's own programs, and
/// [ExternalProgram] finds those of the machine. [Await] waits for a condition.
///
/// Wherever words of a command line are objects, each stands for its `toString()`, and a list for
/// its elements. Everything listens on free ports of the loopback interface.
///
/// A process of kvd costs one to two seconds of CPU. A `HostedMember` costs less once its JVM is
/// warm, but has no log, signals or exit code, and does not use the launcher. A [Certificate] is
/// made with `openssl`.
package kv.harness;
