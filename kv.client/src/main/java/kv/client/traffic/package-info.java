/// Who uses a cluster, and how much: [Clients] and [SlowGroups]. Only root may read them.
///
/// Not here: how much is stored (`kv.client.usage`).
package kv.client.traffic;
