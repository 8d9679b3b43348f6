/// Tests for compatibility: data directories, plugins, flags and metrics of a released version must
/// work with all later versions.
///
/// `tests/golden/released` records those versions. The tests compare the linked image with them:
///
/// - `ReleasedDataIT` opens old data directories.
/// - `ReleasedFeaturesIT` uses what else was stored, such as users, limits and exports.
/// - `ReleasedClusterIT` starts an old cluster with a replica and an unfinished join.
/// - `ReleasedLearnerIT` uses a learner's agreement with etcd, and its count of failed starts.
/// - `ReleasedBackupIT` restores old backups.
/// - `ReleasedApiIT` compares exported packages.
/// - `ReleasedPluginsIT` runs old plugins.
/// - `ReleasedSurfaceIT` compares flags, variables, paths, commands, metrics and chart values.
/// - `ReleasedCallsIT` compares the outcomes of calls, their audit records, counts and reports.
///
/// [ApiJar] records the exported packages of a module.
package kv.promises;
