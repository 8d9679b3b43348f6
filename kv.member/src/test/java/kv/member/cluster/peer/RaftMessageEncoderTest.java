package kv.member.cluster.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import kv.api.pb.raftpb.ConfChange;
import kv.api.pb.raftpb.ConfChangeSingle;
import kv.api.pb.raftpb.ConfChangeType;
import kv.api.pb.raftpb.ConfChangeV2;
import kv.api.pb.raftpb.Entry;
import kv.api.pb.raftpb.EntryType;
import kv.api.pb.raftpb.Message;
import kv.api.pb.raftpb.MessageType;
import kv.store.schema.MemberRow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RaftMessageEncoderTest {

    private static final Path GOLDEN =
            Path.of(System.getProperty("kvd.root", ".."), "tests/golden/peer");

    /// Messages recorded from etcd 3.7.1 must be unchanged after decoding and encoding.
    @ParameterizedTest
    @ValueSource(strings = {"v3.7.1-message-m1-to-m2-2", "v3.7.1-message-m2-to-m1-1"})
    void encodesLikeEtcd(String recording) throws IOException, BadMessage {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(GOLDEN.resolve(recording + ".bin")));
        int heard = 0;
        while (bytes.hasRemaining()) {
            byte[] frame = new byte[(int) bytes.getLong()];
            bytes.get(frame);
            Message message = Message.parseFrom(frame);
            if (message.getFrom() != 0) {
                assertEquals(message, RaftMessageEncoder.of(RaftMessageDecoder.of(message)));
                heard++;
            }
        }
        assertTrue(heard > 100, heard + " messages");
    }

    private static Message.Builder append(long index, long... terms) {
        Message.Builder append = Message.newBuilder().setType(MessageType.MsgApp)
                .setTo(1).setFrom(2).setTerm(5).setLogTerm(3).setIndex(index);
        for (int i = 0; i < terms.length; i++) {
            append.addEntries(Entry.newBuilder().setTerm(terms[i]).setIndex(index + 1 + i));
        }
        return append;
    }

    @Test
    void acceptsConsecutiveEntries() throws BadMessage {
        Message message = append(7, 3, 4, 5).build();
        assertEquals(message, RaftMessageEncoder.of(RaftMessageDecoder.of(message)).toBuilder()
                .clearCommit().build());
    }

    @Test
    void rejectsInvalidEntries() {
        assertThrows(BadMessage.class, () -> RaftMessageDecoder.of(append(7, 4, 3).build()));
        assertThrows(BadMessage.class, () -> RaftMessageDecoder.of(append(7, 2).build()));
        assertThrows(BadMessage.class, () -> RaftMessageDecoder.of(append(7, 6).build()));
        Message gap = append(7, 4).addEntries(
                Entry.newBuilder().setTerm(4).setIndex(10)).build();
        assertThrows(BadMessage.class, () -> RaftMessageDecoder.of(gap));
    }

    @ParameterizedTest
    @EnumSource(value = MessageType.class, names = {"MsgHup", "MsgBeat", "MsgUnreachable",
            "MsgSnapStatus", "MsgCheckQuorum", "MsgTransferLeader", "MsgStorageAppend",
            "MsgForgetLeader", "MsgSnap"})
    void refusesWhatNeverCrossesTheNetwork(MessageType type) {
        Message message = Message.newBuilder()
                .setType(type).setTo(1).setFrom(2).setTerm(3).build();
        assertThrows(BadMessage.class, () -> RaftMessageDecoder.of(message));
    }

    /// A proposal that cannot be decoded must be rejected: if it were committed, it would stop
    /// every member.
    @Test
    void rejectsProposalsThatCannotBeApplied() {
        for (EntryType type : EntryType.values()) {
            Message message = Message.newBuilder().setType(MessageType.MsgProp)
                    .setTo(1).setFrom(2).addEntries(Entry.newBuilder().setType(type)
                            .setData(ByteString.copyFrom(new byte[] {-1, -1, -1}))).build();
            assertThrows(BadMessage.class, () -> RaftMessageDecoder.of(message), type.name());
        }
    }

    /// The etcd members apply it, and its client would otherwise wait in vain.
    @Test
    void acceptsAProposalThatChangesAKeyOfTheV2Api() throws BadMessage {
        ByteString put = ByteString.copyFromUtf8("\b\1\22\3PUT\32\4/1/k");
        Message message = Message.newBuilder().setType(MessageType.MsgProp).setTo(1).setFrom(2)
                .addEntries(Entry.newBuilder().setData(put)).build();
        assertEquals(put,
                RaftMessageEncoder.of(RaftMessageDecoder.of(message)).getEntries(0).getData());
    }

    /// An invalid change of membership must be rejected too: if it were committed, it would stop
    /// members that cannot apply it.
    @Test
    void rejectsInvalidMembershipChanges() throws BadMessage {
        MemberRow member = new MemberRow(7, List.of("http://127.0.0.1:2380"), false, "", List.of());
        ConfChange.Builder add = ConfChange.newBuilder()
                .setType(ConfChangeType.ConfChangeAddNode).setNodeId(7);
        ByteString context = ByteString.copyFrom(member.encode());
        RaftMessageDecoder.of(proposal(EntryType.EntryConfChange, add.setContext(context).build()));
        RaftMessageDecoder.of(proposal(EntryType.EntryConfChange, add.clone()
                .setContext(ByteString.copyFrom(MemberRow.promotion(7))).build()));
        for (MessageLite change : List.of(add.clone().clearContext().build(),
                add.clone().setNodeId(8).build(),
                add.clone().setContext(ByteString.copyFromUtf8("{\"id\":[7,7]}")).build())) {
            assertThrows(BadMessage.class,
                    () -> RaftMessageDecoder.of(proposal(EntryType.EntryConfChange, change)));
        }
        ConfChangeV2 several = ConfChangeV2.newBuilder().setContext(context)
                .addChanges(ConfChangeSingle.newBuilder().setNodeId(7)).build();
        assertThrows(BadMessage.class,
                () -> RaftMessageDecoder.of(proposal(EntryType.EntryConfChangeV2, several)));
    }

    private static Message proposal(EntryType type, MessageLite change) {
        return Message.newBuilder().setType(MessageType.MsgProp).setTo(1).setFrom(2)
                .addEntries(Entry.newBuilder().setType(type).setData(change.toByteString()))
                .build();
    }

    @Test
    void rejectsRandomMessages() {
        SplittableRandom chance = new SplittableRandom(11);
        MessageType[] types = MessageType.values();
        int refused = 0;
        for (int round = 0; round < 20_000; round++) {
            Message.Builder message = Message.newBuilder()
                    .setType(types[chance.nextInt(types.length)])
                    .setTo(chance.nextLong(3)).setFrom(chance.nextLong(3))
                    .setTerm(chance.nextLong(-1, 4)).setLogTerm(chance.nextLong(-1, 4))
                    .setIndex(chance.nextLong(-1, 4)).setReject(chance.nextBoolean());
            for (int i = chance.nextInt(3); i > 0; i--) {
                byte[] content = new byte[chance.nextInt(9)];
                chance.nextBytes(content);
                message.addEntries(Entry.newBuilder().setTerm(chance.nextLong(-1, 4))
                        .setIndex(chance.nextLong(5)).setData(ByteString.copyFrom(content)));
            }
            refused += refuses(message.build()) ? 1 : 0;
        }
        assertTrue(refused > 10_000, refused + " refused");
    }

    private static boolean refuses(Message message) {
        try {
            RaftMessageDecoder.of(message);
            return false;
        } catch (BadMessage refused) {
            return true;
        }
    }
}
