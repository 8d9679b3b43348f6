/// Loads the state in memory from a storage engine, at start and from a snapshot.
///
/// [Restored] is that state. Its key index comes from the [SavedIndex] of an orderly stop if there
/// is one. Otherwise [RestoredKeys] builds it from all rows.
package kv.store.restore;
