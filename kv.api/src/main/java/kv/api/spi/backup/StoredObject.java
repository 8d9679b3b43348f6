package kv.api.spi.backup;

/// An object in the list of a [BackupTarget].
///
/// @param name the object's full name
/// @param size the object's size at the target in bytes; larger than its content if that is
///     encrypted
public record StoredObject(String name, long size) {
}
