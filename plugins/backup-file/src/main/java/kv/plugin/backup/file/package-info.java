/// A backup target with a file for each object.
///
/// [DirectoryProvider] checks the URL, and [DirectoryTarget] makes writes atomic and durable.
///
/// Not here: the rules for all targets (`kv.api.spi.backup`).
package kv.plugin.backup.file;
