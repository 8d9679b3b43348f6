package kv.client.copy;

import com.google.protobuf.ByteString;

/// What a transaction does to one key. A move also deletes the key's source.
///
/// @param outcome `CREATED`, `REPLACED`, or `SAME` if only the source is deleted
/// @param earlierRevision the key's revision before the transaction; 0 if it did not exist
public record KeyWrite(ByteString key, Outcome outcome, long earlierRevision) {
}
