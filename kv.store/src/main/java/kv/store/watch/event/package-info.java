/// Encoded events: each one is encoded once, when it is published or read from storage, and shared
/// by all responses.
///
/// Read [EventBatch] first, then [Selection] (some events of a batch) and [EventsResponse] (the
/// response around them). [EventRing] keeps the newest batches; [HistoryScan] builds a batch from
/// storage, and [EventCollector] from other batches. [PrevValues] holds the previous pairs of
/// events, and [PrevReader] reads those that are on disk.
///
/// The newest events take a quarter of the share `events`, at most 16 MB. Beyond 2 MB, they are
/// kept for two to four seconds. Watchers read older events, and those of a larger revision, from
/// the storage engine.
///
/// Not here: watchers and delivery (kv.store.watch).
package kv.store.watch.event;
