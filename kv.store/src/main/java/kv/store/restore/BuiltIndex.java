package kv.store.restore;

import kv.store.index.KeyIndex;

/// The key index of an engine's table `key`, which therefore need not be read.
public interface BuiltIndex {

    /// All keys.
    KeyIndex index();

    /// The newest revision.
    long revision();
}
