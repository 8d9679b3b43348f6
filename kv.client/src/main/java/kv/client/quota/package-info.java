/// Prefix quotas for kvsh and the console: [QuotaDefinitions] changes the stored definitions, and
/// [ClusterQuotas] lists them with the usage that the members report.
package kv.client.quota;
