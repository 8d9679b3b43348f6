package kv.api.spi.backup;

/// An object in the list of a [BackupTarget].
///
/// @param name its whole name
/// @param size the bytes that it takes at the target; more than its content if that is encrypted
public record StoredObject(String name, long size) {
}
