package kv.shell.render;

import com.google.protobuf.Message;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseLeasesResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.WatchResponse;

/// Prints the encoded response message; for leases only its header, as etcdctl does.
final class ProtobufFormat extends MessageFormat {

    private final PrintStream out;

    ProtobufFormat(PrintStream out) {
        this.out = out;
    }

    @Override
    public String name() {
        return "protobuf";
    }

    @Override
    public void watch(WatchResponse answer) {
        write(answer);
    }

    @Override
    public void changed(String sentence, Message answer) {
        write(answer);
    }

    @Override
    public void members(MemberListResponse answer) {
        write(answer);
    }

    @Override
    public void granted(LeaseGrantResponse answer) {
        write(answer.getHeader());
    }

    @Override
    public void keptAlive(LeaseKeepAliveResponse answer) {
        write(answer.getHeader());
    }

    @Override
    public void timeToLive(LeaseTimeToLiveResponse answer, boolean withKeys) {
        write(answer.getHeader());
    }

    @Override
    public void leases(LeaseLeasesResponse answer) {
        write(answer.getHeader());
    }

    @Override
    void write(Message answer) {
        try {
            answer.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
