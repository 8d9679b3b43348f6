/// The output format `table` of the commands that etcdutl has too.
package kv.daemon.backup.table;
