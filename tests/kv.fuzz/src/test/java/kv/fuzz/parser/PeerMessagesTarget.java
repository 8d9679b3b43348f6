package kv.fuzz.parser;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestHeader;
import kv.api.pb.membershippb.Attributes;
import kv.api.pb.membershippb.ClusterMemberAttrSetRequest;
import kv.api.pb.raftpb.ConfState;
import kv.api.pb.raftpb.Entry;
import kv.api.pb.raftpb.EntryType;
import kv.api.pb.raftpb.Message;
import kv.api.pb.raftpb.MessageType;
import kv.api.pb.raftpb.Snapshot;
import kv.api.pb.raftpb.SnapshotMetadata;
import kv.fuzz.rig.Bytes;
import kv.fuzz.rig.Target;
import kv.member.cluster.ConfChanges;
import kv.member.cluster.peer.BadMessage;
import kv.member.cluster.peer.RaftMessageDecoder;
import kv.member.consensus.command.V2Request;
import kv.store.schema.MemberRow;
import kv.transport.peer.codec.BadFrame;
import kv.transport.peer.codec.FrameDecoder;
import kv.transport.peer.codec.FrameEncoder;
import kv.transport.peer.codec.Frames;
import kv.transport.peer.codec.StreamKind;

/// One of the two streams from a peer, or the content of a proposed entry. Only [BadFrame] and
/// [BadMessage] may refuse it, and a stream must give the same messages however it is divided.
public final class PeerMessagesTarget implements Target {

    private static final long SELF = 1;
    private static final long PEER = 2;

    /// The fuzzer rarely keeps nested lengths right, so entries have modes of their own.
    private enum Mode { APPENDS, MESSAGES, COMMAND, CHANGE, JOINT_CHANGE }

    @Override
    public boolean accepts(byte[] input) {
        Mode mode = Mode.values()[Bytes.mode(input) % Mode.values().length];
        try {
            for (Message message : messages(mode, Bytes.afterMode(input))) {
                convert(message);
            }
            return true;
        } catch (BadFrame | BadMessage refusal) {
            return false;
        }
    }

    private static List<Message> messages(Mode mode, byte[] bytes) throws BadFrame {
        return switch (mode) {
            case APPENDS -> read(StreamKind.MSGAPP, bytes);
            case MESSAGES -> read(StreamKind.MESSAGE, bytes);
            case COMMAND -> List.of(proposal(EntryType.EntryNormal, bytes));
            case CHANGE -> List.of(proposal(EntryType.EntryConfChange, bytes));
            case JOINT_CHANGE -> List.of(proposal(EntryType.EntryConfChangeV2, bytes));
        };
    }

    private static List<Message> read(StreamKind kind, byte[] stream) throws BadFrame {
        List<Message> messages = read(kind, stream, stream.length);
        assertEquals(messages, assertDoesNotThrow(() -> read(kind, stream, 1)));
        return messages;
    }

    private static List<Message> read(StreamKind kind, byte[] stream, int step) throws BadFrame {
        FrameDecoder decoder = kind.decoder(SELF, PEER);
        List<Message> messages = new ArrayList<>();
        ByteBuf in = Unpooled.wrappedBuffer(stream).writerIndex(0);
        while (in.writerIndex() < stream.length) {
            in.writerIndex(in.writerIndex() + step);
            for (Message one = decoder.decode(in); one != null; one = decoder.decode(in)) {
                messages.add(one);
            }
        }
        return messages;
    }

    private static void convert(Message message) throws BadMessage {
        if (message.getType() == MessageType.MsgSnap) {
            RaftMessageDecoder.snapshot(message);
        } else if (message.getType() == MessageType.MsgProp && message.getTerm() > 0) {
            RaftMessageDecoder.termProposal(message, SELF);
        } else if (!Frames.isLinkHeartbeat(message)) {
            RaftMessageDecoder.of(message);
        }
    }

    @Override
    public List<byte[]> seeds() {
        InternalRaftRequest.Builder put = InternalRaftRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setID(4))
                .setPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")));
        InternalRaftRequest.Builder publication = put.clone().clearPut().setClusterMemberAttrSet(
                ClusterMemberAttrSetRequest.newBuilder().setMemberID(PEER).setMemberAttributes(
                        Attributes.newBuilder().setName("b").addClientUrls("http://b.invalid:1")));
        V2Request.addTo(publication);
        byte[] command = put.build().toByteArray();
        return List.of(
                stream(Mode.APPENDS, StreamKind.MSGAPP, append(4), append(5)),
                stream(Mode.MESSAGES, StreamKind.MESSAGE, append(4), Frames.LINK_HEARTBEAT),
                stream(Mode.MESSAGES, StreamKind.MESSAGE,
                        message(MessageType.MsgVote).setLogTerm(2).setIndex(4).build(),
                        message(MessageType.MsgReadIndex).setTerm(0).addEntries(
                                Entry.newBuilder().setData(ByteString.copyFromUtf8("a"))).build(),
                        proposal(EntryType.EntryNormal, command).toBuilder().setTerm(3).build()),
                stream(Mode.MESSAGES, StreamKind.MESSAGE, message(MessageType.MsgSnap).setSnapshot(
                        Snapshot.newBuilder().setMetadata(SnapshotMetadata.newBuilder()
                                .setIndex(4).setTerm(3).setConfState(ConfState.newBuilder()
                                        .addVoters(SELF).addVoters(PEER).addLearners(3)))).build()),
                Bytes.withMode(Mode.COMMAND.ordinal(), command),
                Bytes.withMode(Mode.COMMAND.ordinal(),
                        publication.getUnknownFields().toByteArray()),
                Bytes.withMode(Mode.CHANGE.ordinal(), ConfChanges.founding(
                        new MemberRow(3, List.of("http://c.invalid:1"), false, "c", List.of()))));
    }

    private static byte[] stream(Mode mode, StreamKind kind, Message... messages) {
        FrameEncoder encoder = kind.encoder();
        ByteBuf stream = Unpooled.buffer();
        List.of(messages).forEach(message -> encoder.encode(message, stream));
        return Bytes.withMode(mode.ordinal(), ByteBufUtil.getBytes(stream));
    }

    private static Message append(long after) {
        return message(MessageType.MsgApp).setLogTerm(3).setIndex(after)
                .addEntries(Entry.newBuilder().setTerm(3).setIndex(after + 1)).build();
    }

    private static Message proposal(EntryType type, byte[] content) {
        return message(MessageType.MsgProp).setTerm(0).addEntries(
                Entry.newBuilder().setType(type).setData(ByteString.copyFrom(content))).build();
    }

    private static Message.Builder message(MessageType type) {
        return Message.newBuilder().setType(type).setFrom(PEER).setTo(SELF).setTerm(3);
    }
}
