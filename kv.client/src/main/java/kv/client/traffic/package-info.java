/// Who uses a cluster, and how much: [Clients] and [SlowGroups]. Only root may read them.
package kv.client.traffic;
