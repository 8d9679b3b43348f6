package kv.member;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import kv.api.KvException;
import kv.api.service.CallGate;
import kv.api.spi.http.HttpExchange;
import kv.member.audit.Audit;
import kv.member.auth.Logins;
import kv.member.call.TrackingGate;
import kv.member.limit.ClientLimits;
import kv.member.limit.LimitCalls;
import kv.member.local.LocalCall;
import kv.member.local.LocalCalls;
import kv.member.local.LocalLogin;
import kv.member.service.MemberWatch;
import kv.member.service.ServiceContext;
import kv.member.traffic.Traffic;
import kv.store.file.DataDirectory;

/// Creates what follows the calls of a member, and kvd's own calls, which report on them.
final class MemberTracking {
    private final ServiceContext context;
    private final TrackingGate.Parts parts;
    private final LocalCalls localCalls;

    MemberTracking(OpenedMember member, ServiceContext context, Logins logins, MemberWatch watch,
            Audit audit) {
        this.context = context;
        MemberEnvironment world = member.world();
        var traffic = new Traffic(world.clock(), world.memory().plan().threads(),
                member.config().process().slowRequestNs());
        var limits = new ClientLimits(world.clock(), () -> context.view().get().users());
        localCalls = new LocalCalls(member.id(), new LocalLogin(context, logins, limits),
                this::audit, task -> Thread.ofVirtual().name("kvd-local-call").start(task));
        localCalls.add(LocalCall.forUsers("members", (_, _) -> members()));
        localCalls.add(LocalCall.forRoot("clients", (_, _) -> traffic.clients(watch.count())));
        localCalls.add(LocalCall.forRoot("slow", (_, _) -> traffic.slow()));
        new LimitCalls(world.files(),
                DataDirectory.clientLimits(member.config().member().dataDirectory()), limits)
                .calls().forEach(localCalls::add);
        parts = new TrackingGate.Parts(world.clock(), context.callers(),
                () -> context.view().get().users(), limits, traffic, audit,
                context.pool().smallCalls());
    }

    private void audit(HttpExchange change, String user, KvException refusal) {
        audit().changed(new Audit.Caller(
                user, change.peer(), change.header("x-forwarded-for").orElse("")),
                change.path().substring(1), new String(change.body(), StandardCharsets.UTF_8),
                refusal);
    }

    Audit audit() {
        return parts.audit();
    }

    /// etcd's list of members needs a token, which nobody gets without a quorum.
    private JsonObject members() {
        var members = new JsonArray();
        context.cluster().possibleMembers().forEach(row -> {
            var urls = new JsonArray();
            row.clientUrls().forEach(urls::add);
            var json = new JsonObject();
            json.addProperty("id", Long.toHexString(row.id()));
            json.addProperty("name", row.name());
            json.add("client_urls", urls);
            members.add(json);
        });
        var json = new JsonObject();
        json.add("members", members);
        return json;
    }

    /// The gate for the calls of clients.
    CallGate gate(CallGate checks) {
        return new TrackingGate(checks, parts, "");
    }

    /// The gate for the calls that a service makes for its clients.
    CallGate gateWithin(String service, CallGate checks) {
        return new TrackingGate(checks, parts, service);
    }

    Traffic traffic() {
        return parts.traffic();
    }

    LocalCalls localCalls() {
        return localCalls;
    }
}
