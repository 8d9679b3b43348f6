package kv.shell.render;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AuthRoleGetResponse;
import kv.api.pb.etcdserverpb.AuthRoleListResponse;
import kv.api.pb.etcdserverpb.AuthStatusResponse;
import kv.api.pb.etcdserverpb.AuthUserGetResponse;
import kv.api.pb.etcdserverpb.AuthUserListResponse;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseLeasesResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.ResponseOp;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.text.GoDuration;
import kv.api.text.TextBuffer;
import kv.client.values.KubernetesView;

/// The default format: keys and values on separate lines, tables as comma-separated rows.
final class SimpleFormat implements Format {

    private final PrintStream out;
    private final PrintStream err;
    private final boolean hex;
    private final boolean valuesAlone;
    private final boolean decoded;
    private final boolean managedFields;
    /// The lines of one pair or event, which are printed at once.
    private final TextBuffer lines = new TextBuffer(0);

    /// @param decoded whether objects of Kubernetes are printed as YAML
    SimpleFormat(
            PrintStream out, PrintStream err, boolean hex, boolean valuesAlone, boolean decoded) {
        this(out, err, hex, valuesAlone, decoded, false);
    }

    private SimpleFormat(PrintStream out, PrintStream err, boolean hex, boolean valuesAlone,
            boolean decoded, boolean managedFields) {
        this.out = out;
        this.err = err;
        this.hex = hex;
        this.valuesAlone = valuesAlone;
        this.decoded = decoded;
        this.managedFields = managedFields;
    }

    @Override
    public Format withManagedFields() {
        return new SimpleFormat(out, err, hex, valuesAlone, decoded, true);
    }

    @Override
    public String name() {
        return "simple";
    }

    @Override
    public void put(PutResponse answer) {
        out.println("OK");
        if (answer.hasPrevKv()) {
            keyValue(answer.getPrevKv());
        }
    }

    @Override
    public void range(RangeResponse answer) {
        answer.getKvsList().forEach(this::keyValue);
    }

    @Override
    public void delete(DeleteRangeResponse answer) {
        out.println(answer.getDeleted());
        answer.getPrevKvsList().forEach(this::keyValue);
    }

    @Override
    public void txn(TxnResponse answer) {
        out.println(answer.getSucceeded() ? "SUCCESS" : "FAILURE");
        for (ResponseOp response : answer.getResponsesList()) {
            out.println();
            switch (response.getResponseCase()) {
                case RESPONSE_PUT -> put(response.getResponsePut());
                case RESPONSE_RANGE -> range(response.getResponseRange());
                case RESPONSE_DELETE_RANGE -> delete(response.getResponseDeleteRange());
                case RESPONSE_TXN -> txn(response.getResponseTxn());
                case RESPONSE_NOT_SET -> { }
            }
        }
    }

    @Override
    public void watch(WatchResponse answer) {
        for (Event event : answer.getEventsList()) {
            lines.append(event.getType().name()).append('\n');
            if (event.hasPrevKv()) {
                keyValue(event.getPrevKv());
            }
            keyValue(event.getKv());
        }
        out.flush();
    }

    @Override
    public void members(MemberListResponse answer) {
        Rows.members(answer).forEach(this::row);
    }

    @Override
    public void changed(String sentence, Message answer) {
        out.println(sentence);
    }

    @Override
    public void statuses(List<Answer<StatusResponse>> answers) {
        answers.forEach(answer -> row(Rows.status(answer)));
    }

    @Override
    public void hashes(List<Answer<HashKVResponse>> answers) {
        answers.forEach(answer -> row(Rows.hash(answer)));
    }

    @Override
    public void health(List<Health> endpoints) {
        for (Health health : endpoints) {
            if (health.healthy()) {
                out.println(health.endpoint() + " is healthy: successfully committed proposal:"
                        + " took = " + GoDuration.inOneUnit(health.tookNs()));
            } else {
                out.flush();
                err.println(health.endpoint()
                        + " is unhealthy: failed to commit proposal: " + health.error());
            }
        }
    }

    @Override
    public void granted(LeaseGrantResponse answer) {
        out.println("lease " + Rows.leaseId(answer.getID()) + " granted with TTL("
                + answer.getTTL() + "s)");
    }

    @Override
    public void keptAlive(LeaseKeepAliveResponse answer) {
        out.println("lease " + Rows.leaseId(answer.getID()) + " keepalived with TTL("
                + answer.getTTL() + ")");
        out.flush();
    }

    @Override
    public void timeToLive(LeaseTimeToLiveResponse answer, boolean withKeys) {
        String lease = "lease " + Rows.leaseId(answer.getID());
        if (answer.getTTL() == -1) {
            out.println(lease + " already expired");
            return;
        }
        out.print(lease + " granted with TTL(" + answer.getGrantedTTL() + "s), remaining("
                + answer.getTTL() + "s)");
        if (withKeys) {
            out.print(", attached keys([");
            for (int i = 0; i < answer.getKeysCount(); i++) {
                out.print((i == 0 ? "" : " ") + GoText.text(answer.getKeys(i)));
            }
            out.print("])");
        }
        out.println();
    }

    @Override
    public void leases(LeaseLeasesResponse answer) {
        out.println("found " + answer.getLeasesCount() + " leases");
        answer.getLeasesList().forEach(lease -> out.println(Rows.leaseId(lease.getID())));
    }

    @Override
    public void alarms(AlarmResponse answer) {
        answer.getAlarmsList().forEach(alarm -> out.println("memberID:"
                + Long.toUnsignedString(alarm.getMemberID()) + " alarm:" + alarm.getAlarm()));
    }

    @Override
    public void acknowledged(String sentence, ResponseHeader header, Message answer) {
        out.println(sentence);
    }

    @Override
    public void authStatus(AuthStatusResponse answer) {
        out.println("Authentication Status: " + answer.getEnabled());
        out.println("AuthRevision: " + Long.toUnsignedString(answer.getAuthRevision()));
    }

    @Override
    public void users(AuthUserListResponse answer) {
        answer.getUsersList().forEach(out::println);
    }

    @Override
    public void user(String name, AuthUserGetResponse answer) {
        out.println("User: " + name);
        out.println(answer.getRolesList().stream()
                .map(role -> " " + role).collect(Collectors.joining("", "Roles:", "")));
    }

    @Override
    public void roles(AuthRoleListResponse answer) {
        answer.getRolesList().forEach(out::println);
    }

    @Override
    public void role(String name, AuthRoleGetResponse answer) {
        new PermissionText(out).print(name, answer);
    }

    @Override
    public void list(Listing listing) {
        listing.lines().forEach(out::println);
    }

    private void row(List<String> cells) {
        out.println(String.join(", ", cells));
    }

    private void keyValue(KeyValue pair) {
        if (!valuesAlone) {
            bytes(pair.getKey());
        }
        Optional<String> object = !decoded ? Optional.empty()
                : KubernetesView.ofProtobuf(pair.getValue()).map(view -> view.yaml(managedFields));
        if (object.isPresent()) {
            lines.append(object.get());
        } else {
            bytes(pair.getValue());
        }
        lines.moveTo(out);
    }

    private void bytes(ByteString bytes) {
        if (hex) {
            lines.append(bytes.toByteArray(), GoText.HEX);
        } else {
            lines.append(bytes);
        }
        lines.append('\n');
    }
}
