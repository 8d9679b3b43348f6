/// Tests for compatibility: data directories, plugins, flags and metrics of a released version must
/// work with all later versions.
///
/// `tests/golden/released` records those versions. The tests compare the linked image with them:
///
/// - `ReleasedDataIT` opens old data directories.
/// - `ReleasedFeaturesIT` uses stored users, v2 keys, a key index, etcd's files and an export.
/// - `ReleasedApiIT` compares exported packages, and runs an old plugin.
/// - `ReleasedSurfaceIT` compares flags, variables, paths, commands, exit codes and metrics.
///
/// [ApiJar] records the exported packages of a module.
package kv.promises;
