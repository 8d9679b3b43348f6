package kv.daemon.rehearsal;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.V2Request;
import kv.raft.model.EntryKind;
import kv.store.wal.EncodedEntry;

/// Passes on the commands in log entries, and counts the writes to etcd's v2 API, which kvd skips.
/// One thread at a time.
final class LoggedCommands {

    private final Consumer<InternalRaftRequest> receiver;
    private long v2WriteCount;

    LoggedCommands(Consumer<InternalRaftRequest> receiver) {
        this.receiver = receiver;
    }

    void decode(List<EncodedEntry> entries) {
        entries.stream().filter(entry -> entry.type() == EntryKind.NORMAL.ordinal())
                .forEach(this::decode);
    }

    private void decode(EncodedEntry entry) {
        try {
            receiver.accept(CommandPayload.parse(entry.content()).request());
        } catch (V2Request.KeyChange _) {
            v2WriteCount++;
        } catch (InvalidProtocolBufferException _) {
            throw new RehearsalRefusal("kvd cannot decode entry " + entry.index() + " of the log",
                    "report this output, with the release of etcd");
        }
    }

    long v2WriteCount() {
        return v2WriteCount;
    }
}
