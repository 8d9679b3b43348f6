package kv.simulation.checker;

import com.google.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.Map;
import kv.simulation.world.World;

/// Checks that a lock or an election has at most one holder. A client is the holder from the
/// response that grants it the key until it asks for the release, or until its lease ends.
/// Meanwhile no other client may be a holder, and the holder's key must not be deleted.
///
/// Confined to the simulation's thread.
public final class LockChecker {

    /// The name of both the lock and the election, which thus have one queue.
    public static final ByteString NAME = ByteString.copyFromUtf8("queue");

    private final World world;
    private final Model model;
    private final Map<Long, Grant> grantsByLease = new LinkedHashMap<>();
    private long grantCount;

    /// @param revision a revision at which the key existed
    private record Grant(ByteString key, long revision) {
    }

    /// Creates the checker of one run.
    public LockChecker(World world, Model model) {
        this.world = world;
        this.model = model;
    }

    /// Number of checked grants.
    public long grantCount() {
        return grantCount;
    }

    /// Called when the client with this lease learns that it holds the lock or has won the
    /// election.
    public void onGranted(long lease, ByteString key, long revision) {
        grantCount++;
        grantsByLease.put(lease, new Grant(key, revision));
        grantsByLease.keySet().removeIf(holder -> !model.hasLease(holder));
        world.invariants().require(grantsByLease.size() <= 1, "one holder",
                () -> "the clients with the leases " + grantsByLease.keySet() + " hold the lock");
    }

    /// Called before the client with this lease asks for the release.
    public void onReleasing(long lease) {
        Grant grant = grantsByLease.remove(lease);
        if (grant != null && model.hasLease(lease)) {
            Model.Version now = model.at(grant.key(), model.revision());
            world.invariants().require(now != null && now.created() <= grant.revision(),
                    "one holder", () -> grant.key().toStringUtf8() + " was granted at revision "
                            + grant.revision() + ", and is now " + Keys.text(now));
        }
    }
}
