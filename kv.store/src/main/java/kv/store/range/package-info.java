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
/// [ResponseSizeEstimator] estimates them for a write, which cannot wait when it is applied.
/// [NeededRows] predicts which rows it will read, so that they are fetched before.
///
/// The key index knows the size of each row, so the length of a response is known before its rows
/// are read. A response above 1 MiB is then read part by part, as fast as the client receives it.
/// Between two parts it holds no thread and no view, only its revision. The rows of a response that
/// exceeds the cache of values are not added to it.
///
/// Deliberately not here: which state a reader gets, and changes (kv.store.mvcc).
package kv.store.range;
