/// The keys and values of the rows in the ten tables, byte for byte as etcd writes them.
///
/// Read [RevisionKey] and [KeyValueCodec] first (table `key`, almost all of the data), then
/// [MetaRows] (positions in the log and of compaction), then the small ones: [LeaseRow],
/// [MemberRow], [AlarmRow], [ClusterRows], [ConfStateRow], [AuthRows]. [InvalidRow] finds the
/// rows that have another format.
///
/// JSON rows are written as by Go (field order, omitted fields, escaped characters) and read by
/// name in any order. gson parses and quotes.
///
/// Not here: the logic that changes rows (kv.store.mvcc), and page formats.
package kv.store.schema;
