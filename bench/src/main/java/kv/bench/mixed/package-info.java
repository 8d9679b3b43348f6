/// A soak test with data of mixed kinds, the continuous backup, the compaction mode `space` and
/// killed members.
///
/// [MixedSoakCommand] reads the options, [MixedSoak] runs the members and judges them,
/// [MixedWrites] chooses the writes and knows their result, and [SerialWriter] sends them.
package kv.bench.mixed;
