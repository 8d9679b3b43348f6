/// The page `clients`: who uses the cluster, and the limits for users and addresses. Start at
/// [ClientsArea]; [LimitCalls] has the calls for limits. The members are asked through
/// `kv.client.traffic` and `kv.client.limit`, which kvsh uses too.
package kv.admin.clients;
