package kv.plugin.proxy.grpc.member;

import com.google.common.base.CharMatcher;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.net.HostPort;

/// What the members must know about the client of a call. Clients with equal values can share
/// watches, renewals and cached reads.
///
/// @param metadata the metadata that is forwarded: the client's token, and whether the client
///     requires a leader
public record Caller(Map<String, String> metadata) {

    private static final String REQUIRES_LEADER = "hasleader";
    private static final List<String> PASSED_ON = List.of(
            "token", "authorization", REQUIRES_LEADER, "client-api-version");
    private static final String FORWARDED_FOR = "x-forwarded-for";
    private static final CharMatcher UNPRINTABLE = CharMatcher.inRange(' ', '~').negate();
    /// With this entry a member does not take the caller from the proxy's certificate, whose file
    /// may be replaced at any time by one that names a user.
    private static final Map<String, String> FOR_ANOTHER =
            Map.of("grpcgateway-accept", "application/grpc");

    /// Returns the values for the client of a call.
    public static Caller of(CallContext call) {
        return new Caller(Map.copyOf(passedOn(call)));
    }

    private static Map<String, String> passedOn(CallContext call) {
        Map<String, String> metadata = new HashMap<>();
        for (String key : PASSED_ON) {
            call.metadata(key).ifPresent(value -> metadata.put(key, value));
        }
        return metadata;
    }

    /// Creates a call to a member that serves only this call of a client, and so can name the
    /// client's address for the audit.
    static ClientCall forward(CallContext call) {
        Map<String, String> metadata = passedOn(call);
        metadata.putAll(FOR_ANOTHER);
        String peer = call.peer();
        if (!peer.isEmpty()) {
            String address = HostPort.parse(peer).map(HostPort::host).orElse(peer);
            String chain = call.metadata(FORWARDED_FOR).map(before -> before + ", " + address)
                    .orElse(address);
            metadata.put(FORWARDED_FOR, UNPRINTABLE.replaceFrom(chain, '?'));
        }
        return ClientCall.until(call.deadlineNs()).with(metadata);
    }

    /// Whether the client's calls must end when the member has no leader.
    public boolean requiresLeader() {
        return "true".equals(metadata.get(REQUIRES_LEADER));
    }

    /// Creates a call to a member on behalf of this client.
    ///
    /// @param deadlineNs the deadline on the scale of [System#nanoTime()]; [Long#MAX_VALUE] for
    ///     none
    public ClientCall call(long deadlineNs) {
        return ClientCall.until(deadlineNs).with(metadata).with(FOR_ANOTHER);
    }
}
