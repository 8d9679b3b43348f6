package kv.store.restore;

import kv.store.index.KeyIndex;

/// A ready-made key index for an engine's table `key`, so that the table need not be scanned.
public interface PrebuiltKeyIndex {

    /// The index of all keys in the table.
    KeyIndex index();

    /// The newest revision in the index.
    long revision();
}
