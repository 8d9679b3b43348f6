/// The process and the operating system: [ServiceNotifier] and [SystemdWatchdog] report to systemd,
/// [SignalExit] terminates the process by the signal that stopped it, and [MemoryLock] keeps it out
/// of swap. These need functions of the C library that have no Java API; [CLibrary] is the only
/// class of kvd that calls them. [OldGeneration] keeps the heap small with the serial collector,
/// and [HeapShrinker] with G1.
///
/// Not here: the order of a shutdown (`kv.server.assembly`), and the maximum heap size, which the
/// JVM options of the image set.
package kv.daemon.process;
