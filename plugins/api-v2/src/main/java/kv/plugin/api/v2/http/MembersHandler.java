package kv.plugin.api.v2.http;

import com.google.protobuf.MessageLite;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.json.JsonOutput;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MemberUpdateRequest;
import kv.api.service.CallContext;
import kv.api.spi.http.HttpExchange;
import kv.plugin.api.v2.json.GoJson;
import kv.plugin.api.v2.member.MemberAccess;

/// Handles `/v2/members` and `/v2/machines`. Any thread.
///
/// @param member the member that provides information about its cluster
record MembersHandler(MemberAccess member) {

    static final String MEMBERS = "/v2/members";
    static final String MACHINES = "/v2/machines";

    private static final String JSON = "application/json";
    private static final int CREATED = 201;
    private static final int NO_CONTENT = 204;
    private static final int BAD_REQUEST = 400;
    private static final int CONFLICT = 409;
    private static final int UNSUPPORTED_TYPE = 415;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int FAILED = 500;
    private static final int UNAVAILABLE = 503;

    /// Handles `/v2/machines`, which returns the client URLs of all members.
    void machines(JsonReplies reply) {
        member.members(list -> reply.text(JsonReplies.OK,
                list.getMembersList().stream().flatMap(one -> one.getClientURLsList().stream())
                        .sorted().collect(Collectors.joining(", "))),
                refusal -> failed(reply, refusal));
    }

    /// Handles `/v2/members` and all paths below it.
    ///
    /// @param client changes are made in its name
    void members(JsonReplies plain, CallContext client) {
        member.status(status -> client.loop().execute(
                () -> members(plain.withClusterId(status), client, status.getLeader())),
                refusal -> failed(plain, refusal));
    }

    private void members(JsonReplies reply, CallContext client, long leader) {
        String id = id(reply.exchange());
        switch (reply.exchange().method()) {
            case "POST" -> readUrls(reply).ifPresent(urls -> add(reply, client, urls));
            case "PUT" -> readId(reply, id).ifPresent(number ->
                    readUrls(reply).ifPresent(urls -> update(reply, client, number, urls)));
            case "DELETE" -> readId(reply, id).ifPresent(number -> remove(reply, client, number));
            default -> get(reply, id, leader);
        }
    }

    /// The v3 request of a change of members; empty for other requests, and for invalid ones.
    static Optional<MessageLite> like(HttpExchange exchange) {
        if (!exchange.path().startsWith(MEMBERS)) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(switch (exchange.method()) {
                case "POST" -> MemberAddRequest.newBuilder().addAllPeerURLs(urls(exchange)).build();
                case "PUT" -> MemberUpdateRequest.newBuilder().addAllPeerURLs(urls(exchange))
                        .setID(Long.parseUnsignedLong(id(exchange), 16)).build();
                case "DELETE" -> MemberRemoveRequest.newBuilder()
                        .setID(Long.parseUnsignedLong(id(exchange), 16)).build();
                default -> null;
            });
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    private static String id(HttpExchange exchange) {
        return exchange.path().substring(MEMBERS.length()).replaceFirst("^/", "");
    }

    private static List<String> urls(HttpExchange exchange) {
        return PeerUrls.read(new String(exchange.body(), StandardCharsets.UTF_8));
    }

    private void get(JsonReplies reply, String what, long leader) {
        switch (what) {
            case "" -> member.members(list -> reply.document(JsonReplies.OK,
                    GoJson.of(json -> writeAll(json, list.getMembersList())) + "\n"),
                    refusal -> failed(reply, refusal));
            case "leader" -> member.members(list -> leader(reply, list.getMembersList(), leader),
                    refusal -> failed(reply, refusal));
            default -> reply.error(JsonReplies.NOT_FOUND, "Not found");
        }
    }

    private static void leader(JsonReplies reply, List<Member> members, long id) {
        members.stream().filter(one -> one.getID() == id).findFirst().ifPresentOrElse(
                one -> document(reply, JsonReplies.OK, one),
                () -> reply.error(UNAVAILABLE, "During election"));
    }

    private void add(JsonReplies reply, CallContext client, List<String> urls) {
        member.addMember(client, MemberAddRequest.newBuilder().addAllPeerURLs(urls).build(),
                added -> document(reply, CREATED, added.getMember()),
                refusal -> refuse(reply, refusal, ""));
    }

    private void update(JsonReplies reply, CallContext client, long id, List<String> urls) {
        member.updateMember(client,
                MemberUpdateRequest.newBuilder().setID(id).addAllPeerURLs(urls).build(),
                updated -> reply.send(NO_CONTENT, ""),
                refusal -> refuse(reply, refusal, Long.toHexString(id)));
    }

    private void remove(JsonReplies reply, CallContext client, long id) {
        member.removeMember(client, MemberRemoveRequest.newBuilder().setID(id).build(),
                removed -> reply.send(NO_CONTENT, ""),
                refusal -> refuse(reply, refusal, Long.toHexString(id)));
    }

    private static void document(JsonReplies reply, int status, Member member) {
        reply.document(status, GoJson.of(json -> write(json, member)) + "\n");
    }

    private static void writeAll(JsonOutput json, List<Member> members) {
        json.beginObject().name("members").beginArray();
        for (Member member : members) {
            write(json, member);
        }
        json.endArray().endObject();
    }

    private static void write(JsonOutput json, Member member) {
        json.beginObject().name("id").value(Long.toHexString(member.getID()))
                .name("name").value(member.getName());
        write(json.name("peerURLs"), member.getPeerURLsList());
        write(json.name("clientURLs"), member.getClientURLsList());
        json.endObject();
    }

    private static void write(JsonOutput json, List<String> urls) {
        json.beginArray();
        for (String url : urls) {
            json.value(url);
        }
        json.endArray();
    }

    /// Parses a member id. If it is invalid, sends the error response and returns an empty result.
    private static Optional<Long> readId(JsonReplies reply, String id) {
        if (id.isEmpty()) {
            reply.wrongMethod();
            return Optional.empty();
        }
        try {
            return Optional.of(Long.parseUnsignedLong(id, 16));
        } catch (NumberFormatException e) {
            reply.error(JsonReplies.NOT_FOUND, "No such member: " + id);
            return Optional.empty();
        }
    }

    /// Parses the URLs in the request's body. If they are invalid, sends the error response and
    /// returns an empty result.
    private static Optional<List<String>> readUrls(JsonReplies reply) {
        String type = reply.exchange().header("Content-Type").orElse("").split(";", 2)[0].strip();
        if (!type.equalsIgnoreCase(JSON)) {
            reply.error(UNSUPPORTED_TYPE,
                    "Bad Content-Type " + type + ", accept " + JSON);
            return Optional.empty();
        }
        try {
            return Optional.of(urls(reply.exchange()));
        } catch (IllegalArgumentException e) {
            reply.error(BAD_REQUEST, e.getMessage());
            return Optional.empty();
        }
    }

    private static void refuse(JsonReplies reply, KvException refusal, String id) {
        ErrorCode code = refusal.code().orElse(null);
        if (code == ErrorCode.MEMBER_NOT_FOUND) {
            reply.error(JsonReplies.NOT_FOUND, "No such member: " + id);
        } else if (code == ErrorCode.PEER_URL_EXISTS || code == ErrorCode.MEMBER_EXISTS) {
            reply.error(CONFLICT, code == ErrorCode.MEMBER_EXISTS
                    ? "membership: ID exists" : "membership: peerURL exists");
        } else if (refusal.status() == StatusCode.RESOURCE_EXHAUSTED) {
            reply.error(TOO_MANY_REQUESTS, refusal.getMessage());
        } else {
            failed(reply, refusal);
        }
    }

    private static void failed(JsonReplies reply, KvException refusal) {
        System.getLogger(MembersHandler.class.getName()).log(System.Logger.Level.WARNING,
                "a request of the v2 API about members failed: {0}", refusal.getMessage());
        reply.error(FAILED, "Internal Server Error");
    }
}
