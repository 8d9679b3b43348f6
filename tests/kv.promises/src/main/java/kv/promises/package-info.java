/// Tests for compatibility: the data of every release must open, and programs that follow the
/// manual of the last release must keep working.
///
/// `tests/golden/released` records the releases. The tests compare the linked image with them:
///
/// - `ReleasedDataIT` opens old data directories.
/// - `ReleasedFeaturesIT` uses what else was stored, such as users, limits and exports.
/// - `ReleasedClusterIT` starts an old cluster with a replica and an unfinished join.
/// - `ReleasedLearnerIT` uses a learner's agreement with etcd, and its count of failed starts.
/// - `ReleasedBackupIT` restores old backups.
/// - `ReleasedApiIT` compares the Java types that the manual tells users to use.
/// - `ReleasedPluginsIT` runs the example plugins of the last release.
/// - `ReleasedSurfaceIT` compares flags, variables, paths, commands, metrics and chart values.
/// - `ReleasedCallsIT` compares the outcomes of calls, their audit records, counts and reports.
///
/// [ApiJar] records types.
package kv.promises;
