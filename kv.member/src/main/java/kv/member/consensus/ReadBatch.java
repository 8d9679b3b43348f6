package kv.member.consensus;

import java.util.List;

/// Reads that were confirmed by one read-index response.
///
/// @param index log index that a view must have applied before these reads may use it
/// @param readers the reads in order of arrival
public record ReadBatch(long index, List<ReadRequest> readers) {
}
