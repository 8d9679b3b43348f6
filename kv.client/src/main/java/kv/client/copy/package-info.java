/// Copies keys inside a cluster, and between a cluster and a file.
///
/// [TreeCopy] copies or moves the keys with a prefix. [Export] writes them to a file that people
/// can read and compare, [ImportFile] checks such a file, and [Import] puts its keys. All changes
/// go through [TargetWriter], which never replaces a change that another client makes at the same
/// time.
package kv.client.copy;
