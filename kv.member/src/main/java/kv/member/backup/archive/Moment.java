package kv.member.backup.archive;

import java.time.Instant;

/// A state of the cluster, and a time at which it was the newest one on the writing member.
///
/// @param index the last applied entry
/// @param revision the revision after that entry
/// @param timeMs by the writer's clock, in milliseconds since 1970
public record Moment(long index, long revision, long timeMs) {

    @Override
    public String toString() {
        return Instant.ofEpochMilli(timeMs) + " (revision " + revision + ", index " + index + ")";
    }
}
