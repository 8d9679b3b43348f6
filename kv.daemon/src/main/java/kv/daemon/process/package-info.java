/// The process and the operating system: [ServiceNotifier] and [SystemdWatchdog] report to systemd,
/// [SignalExit] terminates the process by the signal that stopped it, and [MemoryLock] keeps it out
/// of swap. These need functions of the C library that have no Java API; [CLibrary] is the only
/// class of kvd that calls them. [OldGeneration] keeps the heap small with the serial collector,
/// and [HeapShrinker] with G1. [JdkHttpLimits] bounds the connections of the metrics port.
///
/// G1 starts with 64 MB, and adds to it while the data grows or collections take more than 1 % of
/// the time. Half a minute after a load has ended, one concurrent collection returns free heap to
/// the system. Under load that happens at most once a minute, if the heap exceeds twice the old
/// generation by 80 MB.
///
/// Half of the resident set of an empty member are pages of files, which the kernel can reclaim and
/// members on one machine share. These are its parts in `/proc/PID/smaps`, with TLS and much
/// memory, before and after 160 puts of 3 KB a second:
///
/// - Java's cache of classes, of which half is written to: 57 MB.
/// - The code of Java and RocksDB: 36 and 39 MB.
/// - The heap: 20 MB, and 64 MB or more.
/// - The value cache, RocksDB's writes, the buffers of sockets and the compiler's memory: 15 MB,
///   and 45 to 60 MB.
/// - Compiled code, stacks and the tables of the collector: 10 and 18 MB.
///
/// Not here: the order of a shutdown (`kv.server.assembly`), and the maximum heap size, which the
/// JVM options of the image set.
package kv.daemon.process;
