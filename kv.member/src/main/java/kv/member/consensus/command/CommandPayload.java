package kv.member.consensus.command;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.loop.LoopThread;
import kv.raft.model.ConfChange;
import kv.raft.model.Payload;

/// The content of a log entry: an encoded `InternalRaftRequest`, or the older format of members up
/// to etcd 3.5 (see [V2Request]). Keeps the decoded message until it is applied, so that a command
/// is decoded only once. The bytes never change.
public final class CommandPayload implements Payload {

    /// Maximum nesting depth that is decoded on the caller's thread, because it fits on any
    /// thread's stack.
    private static final int SHALLOW = 400;

    private final byte[] bytes;
    private InternalRaftRequest known;
    private ConfChange change;

    private CommandPayload(byte[] bytes, InternalRaftRequest known) {
        this.bytes = bytes;
        this.known = known;
    }

    /// Creates a payload from the encoded command in the log or in a message. It is decoded later.
    public static CommandPayload ofBytes(byte[] bytes) {
        return new CommandPayload(bytes, null);
    }

    /// Creates the payload for a change of membership that this member proposes.
    public static CommandPayload ofChange(byte[] bytes, ConfChange change) {
        CommandPayload payload = ofBytes(bytes);
        payload.change = change;
        return payload;
    }

    /// Decodes a proposal that another member has forwarded.
    ///
    /// @throws InvalidProtocolBufferException if the bytes are not an `InternalRaftRequest`
    public static CommandPayload parse(byte[] bytes) throws InvalidProtocolBufferException {
        V2Request.requireWellFormed(bytes);
        try {
            return new CommandPayload(bytes, V2Request.command(bytes, SHALLOW));
        } catch (InvalidProtocolBufferException tooDeepOrNone) {
            return parseDeep(bytes);
        }
    }

    /// Decodes on a new thread with a large stack, because the message may be nested too deeply for
    /// the stack of the caller.
    private static CommandPayload parseDeep(byte[] bytes) throws InvalidProtocolBufferException {
        CompletableFuture<InternalRaftRequest> parsed = new CompletableFuture<>();
        Thread.ofPlatform().name("kvd-decode").stackSize(LoopThread.STACK_BYTES).start(() -> {
            try {
                parsed.complete(V2Request.command(bytes, V2Request.MAX_DEPTH));
            } catch (InvalidProtocolBufferException | RuntimeException | Error none) {
                parsed.completeExceptionally(none);
            }
        });
        try {
            return new CommandPayload(bytes, parsed.join());
        } catch (CompletionException e) {
            if (e.getCause() instanceof InvalidProtocolBufferException none) {
                throw none;
            }
            throw e;
        }
    }

    /// Creates the payload for a command of this member.
    public static CommandPayload of(InternalRaftRequest request) {
        return new CommandPayload(request.toByteArray(), request);
    }

    /// The encoded command. Shared with the log; must not be changed.
    public byte[] bytes() {
        return bytes;
    }

    /// The change that was given to [#ofChange]; null for any other payload.
    ConfChange change() {
        return change;
    }

    /// The decoded command. Called on `kvd-apply`, whose stack is large enough for the deepest
    /// commands.
    ///
    /// @throws InvalidProtocolBufferException if the bytes are not an `InternalRaftRequest`
    public InternalRaftRequest request() throws InvalidProtocolBufferException {
        InternalRaftRequest message = known;
        return message != null ? message : V2Request.command(bytes, V2Request.MAX_DEPTH);
    }

    /// The command if it needs no decoding, otherwise an empty one. A proposal needs none until it
    /// is applied, whether this member has made it or another has forwarded it.
    public InternalRaftRequest decoded() {
        InternalRaftRequest message = known;
        return message != null ? message : InternalRaftRequest.getDefaultInstance();
    }

    /// Drops the decoded message after the command is applied. The log still needs the bytes.
    /// Called on `kvd-apply`.
    public void forget() {
        known = null;
    }

    @Override
    public int sizeBytes() {
        return bytes.length;
    }

    @Override
    public String toString() {
        return "CommandPayload[" + bytes.length + " bytes]";
    }
}
