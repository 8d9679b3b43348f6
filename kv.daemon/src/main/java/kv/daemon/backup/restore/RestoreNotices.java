package kv.daemon.backup.restore;

import java.util.Optional;
import kv.member.loop.Clock;
import kv.member.restore.RevisionBump;

/// What all commands that restore or recover tell the operator about the clients.
public final class RestoreNotices {

    /// What happens to locks. The data cannot tell, because their holders are in the clients.
    public static final String LOCKS = """
            Locks, elections and leases return to the restored moment: a lock that was released
            since is held again, and one that was granted since is gone, unknown to its holder.
            Stop all clients that use them before the cluster starts.""";

    /// What happens to the revision if a restore leaves the bump to the first leader.
    public static final String PENDING_BUMP = "the cluster raises its revision and compacts the"
            + " history when it starts; --bump-revision 0 would keep both";

    /// The description of the flag `--bump-revision`.
    public static final String BUMP_HELP = "add this number to the revision; 0 keeps the revision"
            + " and the key history (default: raise the revision above all that clients have seen)";

    private RestoreNotices() {
    }

    /// A warning if the default bump cannot rely on the clock.
    ///
    /// @param known the highest revision that the source of the restore shows
    public static Optional<String> clockWarning(long known) {
        long nowMs = Clock.SYSTEM.unixMs();
        return RevisionBump.isAheadOfClock(known, nowMs)
                ? Optional.of("revision " + known + " is ahead of this machine's clock, so the"
                        + " default bump is only " + (RevisionBump.target(known, nowMs) - known)
                        + ". Check the clock. If clients have seen a higher revision, restore again"
                        + " with --bump-revision.") : Optional.empty();
    }
}
