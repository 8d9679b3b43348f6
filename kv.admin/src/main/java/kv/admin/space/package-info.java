/// The page `/space`: how much of each folder is current values, and how much is history.
///
/// [SpaceArea] has its calls. Not here: the sums (`kv.client.usage`), and compactions
/// (`kv.admin.maintenance`).
package kv.admin.space;
