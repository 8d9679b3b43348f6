package kv.simulation.checker;

import com.google.protobuf.ByteString;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.simulation.world.World;
import kv.store.mvcc.ReadView;
import kv.store.range.RangeResult;

/// Checks that a corrupt value, which one machine has for a key, reaches no other machine and no
/// client's snapshot, and no client at all after the verdict. Confined to the simulation's thread.
///
/// @param corruptMachine the number of the machine with the wrong value
public record CorruptionSpreadChecker(World world, int corruptMachine) {

    /// The key whose value is corrupt at one machine. A restored cluster has this key from its
    /// start.
    public static final ByteString KEY = ByteString.copyFromUtf8("k0");

    /// The corrupt value of `KEY`.
    public static final ByteString WRONG_VALUE = ByteString.copyFromUtf8("never written");

    private static final String RULE = "a different state does not spread";

    /// Whether a read view has the corrupt value.
    public static boolean hasWrongValue(ReadView view) {
        return view.range(RangeRequest.newBuilder().setKey(KEY).build()).kvs().stream()
                .anyMatch(kv -> RangeResult.message(kv).getValue().equals(WRONG_VALUE));
    }

    /// Called with each state that a member publishes.
    public void onPublish(int machine, ReadView view) {
        world.invariants().require(machine == corruptMachine || !hasWrongValue(view), RULE,
                () -> "m" + machine + " has the data of m" + corruptMachine);
    }

    /// Called when a client has read from a member that was contradicted before the read began.
    public void onReadAfterVerdict(int machine) {
        world.invariants().require(false, "no client reads from a contradicted member",
                () -> "m" + machine + " has answered a read");
    }

    /// Called when a client has received a part of a snapshot.
    public void onSnapshotPart(int machine) {
        world.invariants().require(machine != corruptMachine, RULE,
                () -> "m" + corruptMachine + " sends a snapshot to a client");
    }
}
