/// The output format `table` of the commands that etcdutl has too: `kvd snapshot status` and
/// `kvd hashkv`.
///
/// Not here: the tables of kvsh (kv.shell).
package kv.daemon.backup.table;
