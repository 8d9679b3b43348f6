/// Loads the state in memory from a storage engine, at start and from a snapshot.
///
/// [Restored] is that state. Its key index comes from a [SavedIndex] and the later rows, if the
/// file's [IndexOrigin] fits the engine. Otherwise [RestoredKeys] builds it from all rows.
package kv.store.restore;
