/// The key index: all keys with their versions, packed into a few large arrays.
///
/// Read [KeyIndex] (the tree, for the writer) and [IndexRoot] (a published tree, for readers), then
/// [Leaf] (some hundred keys, and how readers share them with the writer) and [Versions] (the
/// versions of a key). [IndexCursor] iterates over a range in key order. [LeafPacker] replaces
/// leaves that are full, and [Pages] keeps them out of the way of the garbage collector.
/// [IndexLoader] builds the whole tree at start, or adds to one in the [IndexFormat].
///
/// Values are not here but in the rows of table `key`, which are found by revision.
///
/// The index is a B+-tree whose leaves pack up to 512 keys, with their common prefix stored once.
/// Views share all nodes that have not changed. Branches count their keys, so a count takes
/// O(log n).
///
/// The bytes of the leaves are in pages of 4 MB. Each fills a region of G1, so no collection copies
/// it, and a million keys are a few thousand small objects. Replaced leaves leave gaps. When these
/// are a quarter of all pages, kvd-apply moves the leaves out of the emptiest one, a few with each
/// change. While memory is short, a sixteenth is the limit. The older versions of a key with a long
/// history are in chunks outside its leaf, so no array limits a history.
///
/// A reader keeps the pages of its tree. So hashes and compactions take the newest tree again and
/// again, and during a large deletion or compaction the published tree is renewed with the writer's
/// leaves.
package kv.store.index;
