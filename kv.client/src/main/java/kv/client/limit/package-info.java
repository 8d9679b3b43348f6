/// Finds a client that floods the cluster ([Flood]), and limits it at all members ([Limits]).
package kv.client.limit;
