/// What the pages about the cluster share: [Readings] of all members with their metrics, the [Ids]
/// of members in requests, the user's [Rights], and the [Links] of warnings.
package kv.admin.cluster;
