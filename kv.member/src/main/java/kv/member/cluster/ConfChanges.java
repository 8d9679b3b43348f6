package kv.member.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import kv.api.pb.raftpb.ConfChangeSingle;
import kv.api.pb.raftpb.ConfChangeType;
import kv.api.pb.raftpb.ConfChangeV2;
import kv.raft.model.ConfChange;
import kv.raft.model.EntryKind;
import kv.raft.model.InvariantError;
import kv.store.schema.MemberRow;

/// Converts changes of membership between the entries of the log (`raftpb.ConfChange`, with etcd's
/// JSON of the member as context) and the Raft core.
public final class ConfChanges {

    private static final ConfChange.Kind[] KINDS = ConfChange.Kind.values();
    private static final ConfChange.Transition[] TRANSITIONS = ConfChange.Transition.values();

    private ConfChanges() {
    }

    /// A decoded change.
    ///
    /// @param id the id of the proposal
    /// @param change the change in the form of the Raft core
    /// @param context etcd's JSON of the member; may be empty
    public record Decoded(long id, ConfChange change, byte[] context) {

        /// Decodes the member from the context of the change.
        public MemberRow member() {
            return MemberRow.decode(context);
        }

        /// Whether the change promotes a learner.
        public boolean promotes() {
            return MemberRow.promotes(context);
        }
    }

    /// Encodes a change as the data of a log entry.
    ///
    /// @param id the id of the proposal
    /// @param context etcd's JSON of the member; may be empty
    public static byte[] encode(long id, ConfChange.Step step, byte[] context) {
        kv.api.pb.raftpb.ConfChange.Builder change = kv.api.pb.raftpb.ConfChange.newBuilder()
                .setId(id)
                .setType(ConfChangeType.forNumber(step.kind().ordinal()))
                .setNodeId(step.nodeId());
        if (context.length > 0) {
            change.setContext(ByteString.copyFrom(context));
        }
        return change.build().toByteArray();
    }

    /// Encodes the log entry that adds an initial member. It has no proposal id, because it was not
    /// proposed.
    public static byte[] founding(MemberRow member) {
        return kv.api.pb.raftpb.ConfChange.newBuilder()
                .setType(ConfChangeType.ConfChangeAddNode)
                .setNodeId(member.id())
                .setContext(ByteString.copyFrom(member.encode()))
                .build()
                .toByteArray();
    }

    /// Decodes the data of a committed entry.
    public static Decoded decode(EntryKind kind, byte[] data) {
        try {
            return read(kind, data);
        } catch (InvalidProtocolBufferException e) {
            throw new InvariantError("a committed change of membership cannot be decoded: "
                    + e.getMessage());
        }
    }

    /// Decodes a change that another member proposes, and checks that all members can apply it.
    /// Changes with several steps are refused: no member proposes them, and etcd members would stop
    /// at such an entry.
    ///
    /// @throws InvalidProtocolBufferException if the data cannot be decoded
    /// @throws IllegalArgumentException when the change is not allowed
    public static Decoded proposed(EntryKind kind, byte[] data)
            throws InvalidProtocolBufferException {
        if (kind != EntryKind.CONF_CHANGE) {
            throw new IllegalArgumentException("a change of membership with several steps");
        }
        Decoded decoded = simple(data);
        ConfChange.Step step = decoded.change().steps().getFirst();
        if (step.kind() != ConfChange.Kind.REMOVE && !describes(decoded, step.nodeId())) {
            throw new IllegalArgumentException("a change of membership without valid member data");
        }
        return decoded;
    }

    private static boolean describes(Decoded decoded, long id) {
        try {
            MemberRow member = decoded.member();
            member.peerUrls().forEach(URI::create);
            return member.id() == id && (decoded.promotes() || !member.peerUrls().isEmpty());
        } catch (RuntimeException e) { // Gson has many kinds
            return false;
        }
    }

    private static Decoded read(EntryKind kind, byte[] data)
            throws InvalidProtocolBufferException {
        return kind == EntryKind.CONF_CHANGE ? simple(data) : joint(data);
    }

    private static Decoded simple(byte[] data) throws InvalidProtocolBufferException {
        kv.api.pb.raftpb.ConfChange change = kv.api.pb.raftpb.ConfChange.parseFrom(data);
        return new Decoded(change.getId(),
                ConfChange.single(KINDS[change.getType().getNumber()], change.getNodeId()),
                change.getContext().toByteArray());
    }

    private static Decoded joint(byte[] data) throws InvalidProtocolBufferException {
        ConfChangeV2 change = ConfChangeV2.parseFrom(data);
        List<ConfChange.Step> steps = new ArrayList<>();
        for (ConfChangeSingle step : change.getChangesList()) {
            steps.add(new ConfChange.Step(KINDS[step.getType().getNumber()], step.getNodeId()));
        }
        return new Decoded(0,
                new ConfChange(TRANSITIONS[change.getTransition().getNumber()], steps),
                change.getContext().toByteArray());
    }
}
