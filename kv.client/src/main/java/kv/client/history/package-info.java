/// The earlier states of keys that the server still has, and the way back to them.
///
/// [PastEvents] reads the changes since the last compaction. [KeyHistory] and [FolderHistory] list
/// them, and [RangeRevert] undoes them. These work with every etcd-compatible server. A
/// [RevisionOrTime] is a revision or a time; [RevisionTimes] converts between the two with the help
/// of kvd members.
package kv.client.history;
