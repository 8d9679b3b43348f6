/// Access to the disk, for the rest of kv.store.
///
/// Read [kv.store.file.FileAccess] and [kv.store.file.StoreFile] first: the operations, and what
/// survives a power failure. [kv.store.file.DataDirectory] is the layout of a member's directory
/// and its lock. Two failures leave this package: [kv.store.file.StoreRefusal] (the server does not
/// start on this directory; nothing was changed) and [kv.store.file.BrokenStore] (a running server
/// must stop at once).
///
/// A running member uses [kv.store.file.HeldFiles], which keeps it in the directories that it has
/// opened.
///
/// Not here: the content of the files (kv.store.wal, the engines) and exit codes (kv.daemon). This
/// package has no buffers, retries or threads.
package kv.store.file;
