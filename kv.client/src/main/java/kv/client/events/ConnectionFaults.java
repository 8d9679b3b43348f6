package kv.client.events;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.cluster.Verdict;
import kv.client.local.MemberCalls;

/// The members that depend on old connections, because new ones between them fail. Stateless.
public final class ConnectionFaults {

    private static final String FIELD = "connection_faults";

    private ConnectionFaults() {
    }

    /// Asks the members that have just returned their status.
    ///
    /// @return one verdict with a line for each pair of members; none if all is well
    public static List<Verdict> read(MemberCalls calls, ClusterView view) {
        return view.members().size() < 2 ? List.of() : verdicts(calls.askSome(
                id -> view.member(id).flatMap(MemberView::status).isPresent(), "lost-members",
                new JsonObject(), (member, json) -> sentences(member, json, view).toList())
                .values().stream().flatMap(List::stream).toList());
    }

    /// Both members of a pair report a fault, in the same words.
    static List<Verdict> verdicts(List<String> sentences) {
        return sentences.isEmpty() ? List.of() : List.of(new Verdict(Verdict.Level.CONCERN,
                String.join("\n", sentences.stream().distinct().sorted().toList()),
                "Older connections still carry the cluster, and a restart would end them. Correct"
                        + " the cause first; new certificates need no restart.", List.of()));
    }

    static Stream<String> sentences(String member, JsonObject json, ClusterView view) {
        return !json.has(FIELD) ? Stream.empty() : json.getAsJsonArray(FIELD).asList().stream()
                .map(JsonElement::getAsJsonObject).map(fault -> {
                    String id = fault.get("peer").getAsString();
                    String peer = view.member(Long.parseUnsignedLong(id, 16))
                            .map(MemberView::shownName).orElse(id);
                    boolean outgoing = fault.get("outgoing").getAsBoolean();
                    return (outgoing ? member : peer) + " cannot open new connections to "
                            + (outgoing ? peer : member) + ": "
                            + fault.get("reason").getAsString() + ".";
                });
    }
}
