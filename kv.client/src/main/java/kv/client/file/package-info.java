/// Files with the data of a cluster: [PrivateFile] writes one completely or not at all, and
/// [SnapshotFile] saves the snapshot of a member in one.
package kv.client.file;
