package kv.store.index;

/// Receives versions in the order of their keys, and those of one key in the order of their
/// revisions.
interface SortedVersions {

    /// Adds a version. The array is only valid during the call.
    ///
    /// @param bytes contains the key, followed by a record of [Versions] without a previous version
    /// @param key offset of the key
    /// @param version offset of the record
    /// @param end offset after the record
    void add(byte[] bytes, int key, int version, int end);
}
