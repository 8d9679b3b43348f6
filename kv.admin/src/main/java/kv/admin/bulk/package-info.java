/// The calls of the page `/keys` that work on many keys: copy, rename, import, export, and the
/// deletion of a selection. `kv.client.copy` does the copying, as it does for kvsh.
package kv.admin.bulk;
