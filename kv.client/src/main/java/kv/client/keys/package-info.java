/// Ranges of keys, and keys as a tree.
///
/// [KeySpace] reads and changes keys. [KeyRange] is a range of keys, and [KeyPrefix] the end of one
/// with a common beginning. [PagedRange] reads all keys of a range, and [Levels] lists a level of
/// the tree without reading the levels below it. [KeyLevels] finds how keys continue after a text
/// that the user types. [TxnPreview] finds out what a transaction would do, and [KeyOutcomeCounts]
/// counts what many have done.
package kv.client.keys;
