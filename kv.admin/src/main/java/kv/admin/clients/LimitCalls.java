package kv.admin.clients;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import kv.admin.frame.Call;
import kv.admin.frame.Inline;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.TypedNumbers;
import kv.admin.frame.Values;
import kv.admin.frame.Visit;
import kv.client.limit.ClientLimit;
import kv.client.limit.ClusterLimits;
import kv.client.local.MissingAnswer;

/// The console's API calls that list, set and lift rate limits at all members. Stateless.
final class LimitCalls {

    private static final String KIND_HELP = "user or address.";
    private static final String NAME_HELP = "The user's name, or the address.";

    private LimitCalls() {
    }

    /// A rate limit: the requests and bytes that a client may use per second at each member.
    ///
    /// @param kind `user` or `address`
    /// @param requests requests per second; missing if unlimited
    /// @param bytes bytes per second; missing if unlimited
    record Rule(String kind, String name, Optional<Long> requests, Optional<Long> bytes) {

        static Rule of(ClientLimit limit) {
            return new Rule(limit.subject().kind().name().toLowerCase(Locale.ROOT),
                    limit.subject().name(), limit.requestsPerSecond().stream().boxed().findFirst(),
                    limit.bytesPerSecond().stream().boxed().findFirst());
        }
    }

    /// @param members the members that have the limit
    /// @param refused the number of requests that the limit has refused
    record Entry(@Inline Rule rule, List<String> members, long refused) {
    }

    /// @param members the members that have responded
    /// @param unknown the members that have not responded, each with the reason
    record Entries(List<Entry> limits, List<String> members, List<String> unknown) {
    }

    /// The response to a change of a limit: what was done, and at which members.
    record Done(String sentence) {
    }

    static Call list() {
        return Call.read("clients/limits", "Lists the limits of all members. Needs the role root.")
                .returns(Entries.class, visit -> entries(ClusterLimits.read(visit.members())));
    }

    static Call set() {
        return Call.change("clients/limit", "Limits a user or an address at all members.")
                .needs("kind", Type.STRING, KIND_HELP)
                .needs("name", Type.STRING, NAME_HELP)
                .takes("requests", Type.INTEGER, "Requests per second at each member; 0 blocks.")
                .takes("bytes", Type.AMOUNT, "Bytes per second at each member. A text can have a"
                        + " unit, as in 100 KiB.")
                .returns(Done.class, LimitCalls::onSet);
    }

    static Call lift() {
        return Call.change("clients/lift", "Lifts a limit at all members.")
                .needs("kind", Type.STRING, KIND_HELP)
                .needs("name", Type.STRING, NAME_HELP)
                .returns(Done.class, visit -> done("lifted",
                        ClusterLimits.lift(visit.members(), subject(visit.values()))));
    }

    private static Done onSet(Visit visit) {
        ClientLimit limit = limit(visit.values());
        Done done = done("set", ClusterLimits.set(visit.members(), limit));
        return ClusterLimits.unknownUserWarning(visit.members(), limit.subject())
                .map(warning -> new Done(done.sentence() + " " + warning)).orElse(done);
    }

    private static Entries entries(ClusterLimits limits) {
        return new Entries(limits.entries().stream().map(entry ->
                new Entry(Rule.of(entry.limit()), entry.members(), entry.refusedCount())).toList(),
                limits.members(),
                limits.missingAnswers().stream().map(MissingAnswer::toString).toList());
    }

    private static ClientLimit limit(Values values) {
        if (!values.has("requests") && !values.has("bytes")) {
            throw Refusal.invalid("A limit needs a number of requests or of bytes.");
        }
        return new ClientLimit(subject(values), rate(values, "requests", TypedNumbers::whole),
                rate(values, "bytes", TypedNumbers::bytes));
    }

    private static OptionalLong rate(Values values, String name, ToLongFunction<String> parser) {
        return values.has(name)
                ? OptionalLong.of(parser.applyAsLong(values.text(name))) : OptionalLong.empty();
    }

    private static ClientLimit.Subject subject(Values values) {
        return new ClientLimit.Subject(switch (values.text("kind")) {
            case "user" -> ClientLimit.Kind.USER;
            case "address" -> ClientLimit.Kind.ADDRESS;
            default -> throw Refusal.invalid("kind must be " + KIND_HELP);
        }, values.text("name"));
    }

    /// A change that has reached only some members is an error, so that nobody overlooks it.
    private static Done done(String verb, ClusterLimits limits) {
        String sentence = "The limit is " + verb + " at "
                + (limits.members().isEmpty() ? "no member" : String.join(", ", limits.members()))
                + ".";
        if (limits.missingAnswers().isEmpty()) {
            return new Done(sentence);
        }
        throw new Refusal(502, sentence + limits.missingAnswers().stream()
                .map(MissingAnswer::toString)
                .collect(Collectors.joining("; ", " Not at ", ". Repeat it when they can.")));
    }
}
