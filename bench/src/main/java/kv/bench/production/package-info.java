/// Compares kvd with etcd as they run in production: three members with client and peer TLS, and
/// data on a disk.
///
/// [ProductionCommand] runs groups of rows. Each group is a trial, which starts its servers through
/// a [Site].
package kv.bench.production;
