/// Reads of one state of the store: finds the keys of a range at a revision, sorts them and encodes
/// the response.
///
/// Read [KeyReads] first, which executes requests on one state. [Interval] is the key range of a
/// request, a [hit][kv.store.index.Hit] a key that was found, [RangeResult] a response whose
/// KeyValues stay encoded, [RangeParts] a large response that is read while it is sent, and
/// [RangeChunks] a response of several messages. [Pins] keep compaction from removing history that
/// is being read.
///
/// Rows that a response holds on the heap are counted by a [ReadBudget] before they are read.
/// [ExpectedRows] estimates them for a write, which cannot wait when it is applied.
///
/// Deliberately not here: which state a reader gets, and changes (kv.store.mvcc).
package kv.store.range;
