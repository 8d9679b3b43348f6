package kv.shell.render;

import com.google.protobuf.Message;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    private final boolean hex;

    JsonFormat(PrintStream out, boolean hex) {
        this.out = out;
        this.hex = hex;
    }

    @Override
    public String name() {
        return "json";
    }

    @Override
    public void members(MemberListResponse answer) {
        print(hex ? MessageJson.withHexIds(answer) : MessageJson.of(answer));
    }

    @Override
    public void changed(String sentence, Message answer) {
        print(hex ? MessageJson.withHexIds(answer) : MessageJson.of(answer));
    }

    @Override
    public void watch(WatchResponse answer) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("Header", MessageJson.of(answer.getHeader()));
        json.put("Events", new MappedList<>(answer.getEventsList(), MessageJson::of));
        json.put("CompactRevision", answer.getCompactRevision());
        json.put("Canceled", answer.getCanceled());
        json.put("Created", answer.getCreated());
        json.put("CancelReason", answer.getCancelReason());
        print(json);
        out.flush();
    }

    @Override
    public void statuses(List<Answer<StatusResponse>> answers) {
        print(answers(answers, "Status"));
    }

    @Override
    public void hashes(List<Answer<HashKVResponse>> answers) {
        print(answers(answers, "HashKV"));
    }

    @Override
    public void health(List<Health> endpoints) {
        List<Object> all = new ArrayList<>();
        for (Health health : endpoints) {
            Map<String, Object> one = new LinkedHashMap<>();
            one.put("endpoint", health.endpoint());
            one.put("health", health.healthy());
            one.put("took", GoDuration.inOneUnit(health.tookNs()));
            if (!health.error().isEmpty()) {
                one.put("error", health.error());
            }
            all.add(one);
        }
        print(all);
    }

    @Override
    public void granted(LeaseGrantResponse answer) {
        Map<String, Object> json = header(answer.getHeader());
        json.put("ID", answer.getID());
        json.put("TTL", answer.getTTL());
        json.put("Error", answer.getError());
        print(json);
    }

    @Override
    public void keptAlive(LeaseKeepAliveResponse answer) {
        Map<String, Object> json = header(answer.getHeader());
        json.put("ID", answer.getID());
        json.put("TTL", answer.getTTL());
        print(json);
        out.flush();
    }

    @Override
    public void timeToLive(LeaseTimeToLiveResponse answer, boolean withKeys) {
        Map<String, Object> json = header(answer.getHeader());
        json.put("id", answer.getID());
        json.put("ttl", answer.getTTL());
        json.put("granted-ttl", answer.getGrantedTTL());
        json.put("keys", MessageJson.of(answer).get("keys"));
        print(json);
    }

    @Override
    public void leases(LeaseLeasesResponse answer) {
        Map<String, Object> json = header(answer.getHeader());
        json.put("leases",
                new MappedList<>(answer.getLeasesList(), lease -> Map.of("id", lease.getID())));
        print(json);
    }

    @Override
    public void list(Listing listing) {
        print(listing.records());
    }

    /// Formats the header of a lease response. Its fields are on the top level of the JSON object.
    private static Map<String, Object> header(ResponseHeader header) {
        return MessageJson.of(header);
    }

    private static <M extends Message> List<Object> answers(List<Answer<M>> answers, String name) {
        List<Object> all = new ArrayList<>();
        for (Answer<M> answer : answers) {
            Map<String, Object> one = new LinkedHashMap<>();
            one.put("Endpoint", answer.endpoint());
            one.put(name, MessageJson.of(answer.message()));
            all.add(one);
        }
        return all;
    }

    @Override
    void write(Message answer) {
        print(MessageJson.of(answer));
    }

    private void print(Object json) {
        JsonText.write(json, out::print);
        out.println();
    }
}
