/// Compares kvd with etcd as they run in production: three members with client and peer TLS, and
/// data on a disk.
///
/// [ProductionCommand] runs groups of measurements. Each group is a trial, which starts its servers
/// through a [TrialEnvironment].
///
/// Profiles on two cores show where kvd's time goes:
///
/// - A write at a light load takes about 7 messages and 28 wake-ups, and each thread resumes after
///   a pause with cold caches. No Java method takes 1 %. Only delaying writes would let them share
///   more.
/// - A start takes 2 to 3 s of CPU time, where etcd takes 0.15, and the compiler needs more in the
///   next minutes. With a tenth of a core each, three members are healthy after 36 s.
/// - Of a put of 1 MB, Java's TLS and HTTP/2 take about 5 ms, the log 3, RocksDB 5 and garbage
///   collections 2.
/// - A restart after `kill -9` reads the rows after the saved key index, which lags during a heavy
///   load. Their size counts too: 300,000 keys take 2.9 s with values of 256 bytes, and 5.6 s with
///   8 KB.
/// - For `kvsh get`, Java alone needs nine times etcdctl's CPU time to load the 7,400 classes of
///   the AOT cache. picocli, gRPC with Netty, and TLS each need about as much again, because their
///   code runs once and is interpreted.
package kv.bench.production;
