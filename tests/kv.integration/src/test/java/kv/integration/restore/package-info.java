/// Tests of restores and rescues on real clusters, as their clients see them. What each command
/// accepts and refuses is tested without a cluster, in `kv.daemon`.
package kv.integration.restore;
