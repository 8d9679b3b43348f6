/// The MapDB engine.
///
/// MapDB 3.1 updates its file in place and does not survive a crash, with or without its own log.
/// Here it has no file. It works on pages of [kv.plugin.storage.mapdb.pages], which applies each
/// commit atomically and keeps old versions of pages for readers.
///
/// [kv.plugin.storage.mapdb.MapdbProvider] opens a directory; [kv.plugin.storage.mapdb.MapdbEngine]
/// implements the contract; [kv.plugin.storage.mapdb.MapStore] is one pair of files and the newest
/// [kv.plugin.storage.mapdb.CommitView] of it; [kv.plugin.storage.mapdb.TableMaps] contains the
/// MapDB structures: ten trees and the records they refer to; [kv.plugin.storage.mapdb.PageVolume]
/// gives MapDB access to the pages, for writing ([kv.plugin.storage.mapdb.WriteVolume]) or for
/// reading the state after a commit ([kv.plugin.storage.mapdb.ReadVolume]).
///
/// Heap: changed pages, up to the size of the write buffer, and 16 MB of old versions of pages that
/// change while a snapshot is open. Further old versions are in a temporary file. MapDB's trees do
/// not merge empty nodes, so [kv.plugin.storage.mapdb.NodeMerger] does. Its file never shrinks, so
/// [kv.plugin.storage.mapdb.StoreRewriter] replaces it by a copy, with a quarter of a write buffer.
///
/// Checksums on pages and values detect damage on reading.
package kv.plugin.storage.mapdb;
