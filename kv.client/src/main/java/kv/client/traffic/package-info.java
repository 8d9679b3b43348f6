/// Who uses a cluster, and how much: [ClientTraffic] and [SlowRequestSummary]. Only root may read
/// them.
///
/// Not here: how much is stored (`kv.client.usage`).
package kv.client.traffic;
