/// Manages the storage engine in the data directory, and replaces it atomically when a snapshot is
/// installed: after a crash, the member has either the old or the new engine.
///
/// [Engines][kv.member.storage.Engines] is the interface;
/// [DirectoryEngines][kv.member.storage.DirectoryEngines] implements it on disk, and completes an
/// interrupted replacement at start. [ReadOnlyEngine][kv.member.storage.ReadOnlyEngine] opens the
/// engine of a stopped member. [LoadedSnapshot][kv.member.storage.LoadedSnapshot] fills an engine
/// with a database file. [IndexSaver][kv.member.storage.IndexSaver] keeps the saved key index of
/// the engine recent.
///
/// Not here: how a snapshot is received (kv.member.storage.snapshot).
package kv.member.storage;
