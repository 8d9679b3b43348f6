/// The key index: all keys with their versions, packed into a few large arrays.
///
/// Read [KeyIndex] (the tree, for the writer) and [IndexRoot] (a published tree, for readers), then
/// [Leaf] (some hundred keys, and how readers share them with the writer) and [Versions] (the
/// versions of a key). [IndexCursor] iterates over a range in key order. [LeafPacker] replaces
/// leaves that are full, and [Pages] keeps them out of the way of the garbage collector.
/// [IndexLoader] builds the whole tree at start, or adds to one in the [IndexFormat].
///
/// Values are not here but in the rows of table `key`, which are found by revision.
package kv.store.index;
