package kv.daemon.backup.restore;

import java.time.Duration;
import java.time.Instant;

/// The default bump of a recovery, which cannot know the revisions that clients have seen.
///
/// The revision is raised to the value of a clock that runs faster than a cluster writes. So each
/// recovery begins above the revisions of all earlier recoveries, also with older data. The clock
/// keeps revisions at 14 digits until 2051, because Lua prints longer numbers inexactly.
public final class RevisionBump {

    private static final Instant CLOCK_START = Instant.parse("2020-01-01T00:00:00Z");
    private static final long REVISIONS_PER_MS = 100;
    /// For a revision that is ahead of the clock, as after a very large `--bump-revision`.
    private static final long FALLBACK = 1_000_000_000;

    private RevisionBump() {
    }

    /// The clock's revision at a time.
    public static long clockRevision(Instant now) {
        return Duration.between(CLOCK_START, now).toMillis() * REVISIONS_PER_MS;
    }

    /// The number to add to a revision.
    public static long byDefault(long revision, Instant now) {
        long target = clockRevision(now);
        return target > revision ? target - revision : FALLBACK;
    }
}
