package kv.shell.render;

import com.google.protobuf.Message;
import java.io.PrintStream;
import java.util.List;
import kv.api.json.JsonOutput;
import kv.api.json.MessageJson;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseLeasesResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.text.GoDuration;

/// Prints a response as one line of JSON. It contains the fields that are set, named as in etcd's
/// messages; bytes are base64, enums are numbers. Leases and watches have special layouts, as in
/// etcdctl.
final class JsonFormat extends MessageFormat {

    private final PrintStream out;
    private final JsonOutput json;
    /// The form of responses about members.
    private final MessageJson membership;

    JsonFormat(PrintStream out, boolean hex) {
        this.out = out;
        json = JsonOutput.inPieces(JsonText.BEGIN_BYTES, out::writeBytes);
        membership = hex ? MessageJson.ETCDCTL_HEX : MessageJson.ETCDCTL;
    }

    @Override
    public String name() {
        return "json";
    }

    @Override
    public void members(MemberListResponse answer) {
        membership.write(json, answer);
        endLine();
    }

    @Override
    public void changed(String sentence, Message answer) {
        membership.write(json, answer);
        endLine();
    }

    @Override
    public void watch(WatchResponse answer) {
        MessageJson.ETCDCTL.write(json.beginObject().name("Header"), answer.getHeader());
        json.name("Events").beginArray();
        answer.getEventsList().forEach(event -> MessageJson.ETCDCTL.write(json, event));
        json.endArray()
                .name("CompactRevision").value(answer.getCompactRevision())
                .name("Canceled").value(answer.getCanceled())
                .name("Created").value(answer.getCreated())
                .name("CancelReason").value(answer.getCancelReason()).endObject();
        endLine();
        out.flush();
    }

    @Override
    public void statuses(List<Answer<StatusResponse>> answers) {
        answers(answers, "Status");
    }

    @Override
    public void hashes(List<Answer<HashKVResponse>> answers) {
        answers(answers, "HashKV");
    }

    @Override
    public void health(List<Health> endpoints) {
        json.beginArray();
        for (Health health : endpoints) {
            json.beginObject().name("endpoint").value(health.endpoint())
                    .name("health").value(health.healthy())
                    .name("took").value(GoDuration.inOneUnit(health.tookNs()));
            if (!health.error().isEmpty()) {
                json.name("error").value(health.error());
            }
            json.endObject();
        }
        json.endArray();
        endLine();
    }

    @Override
    public void granted(LeaseGrantResponse answer) {
        beginLease(answer.getHeader()).name("ID").value(answer.getID())
                .name("TTL").value(answer.getTTL())
                .name("Error").value(answer.getError()).endObject();
        endLine();
    }

    @Override
    public void keptAlive(LeaseKeepAliveResponse answer) {
        beginLease(answer.getHeader()).name("ID").value(answer.getID())
                .name("TTL").value(answer.getTTL()).endObject();
        endLine();
        out.flush();
    }

    @Override
    public void timeToLive(LeaseTimeToLiveResponse answer, boolean withKeys) {
        beginLease(answer.getHeader()).name("id").value(answer.getID())
                .name("ttl").value(answer.getTTL())
                .name("granted-ttl").value(answer.getGrantedTTL()).name("keys");
        if (answer.getKeysCount() == 0) {
            json.literal("null");
        } else {
            json.beginArray();
            answer.getKeysList().forEach(json::base64);
            json.endArray();
        }
        json.endObject();
        endLine();
    }

    @Override
    public void leases(LeaseLeasesResponse answer) {
        beginLease(answer.getHeader()).name("leases").beginArray();
        answer.getLeasesList().forEach(
                lease -> json.beginObject().name("id").value(lease.getID()).endObject());
        json.endArray().endObject();
        endLine();
    }

    @Override
    public void list(Listing listing) {
        JsonText.add(json, listing.records());
        endLine();
    }

    /// Begins a lease response. The fields of its header are on the top level of the JSON object.
    private JsonOutput beginLease(ResponseHeader header) {
        MessageJson.ETCDCTL.writeFields(json.beginObject(), header);
        return json;
    }

    private <M extends Message> void answers(List<Answer<M>> answers, String name) {
        json.beginArray();
        for (Answer<M> answer : answers) {
            json.beginObject().name("Endpoint").value(answer.endpoint());
            MessageJson.ETCDCTL.write(json.name(name), answer.message());
            json.endObject();
        }
        json.endArray();
        endLine();
    }

    @Override
    void write(Message answer) {
        MessageJson.ETCDCTL.write(json, answer);
        endLine();
    }

    private void endLine() {
        out.writeBytes(json.endLine().take());
    }
}
