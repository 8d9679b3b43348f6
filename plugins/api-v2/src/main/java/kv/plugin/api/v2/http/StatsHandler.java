package kv.plugin.api.v2.http;

import com.google.gson.JsonObject;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.plugin.api.v2.json.GoJson;
import kv.plugin.api.v2.store.KeySpace;

/// Handles `/v2/stats/store`, `/v2/stats/self` and `/v2/stats/leader`. Any thread.
///
/// @param keys provides the counters of operations
/// @param started the time at which this member was started
record StatsHandler(KeySpace keys, Instant started) {

    static final String PREFIX = "/v2/stats";
    static final Set<String> PATHS =
            Set.of(PREFIX + "/store", PREFIX + "/self", PREFIX + "/leader");

    private static final int FORBIDDEN = 403;

    StatsHandler(KeySpace keys, InstantSource clock) {
        this(keys, clock.instant());
    }

    void handle(JsonReplies reply) {
        String name = reply.exchange().path().substring(PREFIX.length());
        if (name.equals("/store")) {
            keys.statistics(json -> reply.document(JsonReplies.OK, json));
        } else {
            keys.member().status(status -> keys.member().members(
                    members -> answer(reply, name, status, members),
                    refusal -> reply.error(500, refusal.getMessage())),
                    refusal -> reply.error(500, refusal.getMessage()));
        }
    }

    private void answer(JsonReplies reply, String name, StatusResponse status,
            MemberListResponse members) {
        boolean leads = status.getLeader() == status.getHeader().getMemberId();
        if (name.equals("/self")) {
            reply.document(JsonReplies.OK, self(status, members, leads));
        } else if (leads) {
            reply.document(JsonReplies.OK, leader(status, members));
        } else {
            reply.error(FORBIDDEN, "not current leader");
        }
    }

    private String self(StatusResponse status, MemberListResponse members, boolean leads) {
        long id = status.getHeader().getMemberId();
        String name = members.getMembersList().stream().filter(member -> member.getID() == id)
                .map(Member::getName).findFirst().orElse("");
        return GoJson.of(json -> json.beginObject().name("name").value(name)
                .name("id").value(Long.toHexString(id))
                .name("state").value(leads ? "StateLeader" : "StateFollower")
                .name("startTime").value(started.toString()).name("leaderInfo").beginObject()
                .name("leader").value(Long.toHexString(status.getLeader()))
                .endObject().endObject());
    }

    private static String leader(StatusResponse status, MemberListResponse members) {
        var followers = new JsonObject();
        members.getMembersList().stream().filter(member -> member.getID() != status.getLeader())
                .forEach(one -> followers.add(Long.toHexString(one.getID()), new JsonObject()));
        return GoJson.of(json -> json.beginObject()
                .name("leader").value(Long.toHexString(status.getLeader()))
                .name("followers").literal(followers.toString()).endObject());
    }
}
