package kv.admin.web;

import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import kv.admin.frame.Call;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.Signature;
import kv.admin.frame.Values;
import kv.admin.guard.Users;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.client.call.Handshakes;
import kv.client.cluster.QuorumDiagnosis;
import kv.client.cluster.Verdict;

/// The calls that every page uses: who is logged in, login and logout, confirmations. Immutable.
///
/// @param users finds out who sends a request
/// @param calls the calls of the pages
/// @param metrics returns the metrics of a member, which need no login; may throw
record FrameCalls(Users users, Calls calls, Supplier<String> metrics) {

    /// A call whose response needs the whole HTTP request.
    ///
    /// @param signature how to make the call
    /// @param respond creates the response
    record Own(Signature signature, BiFunction<Context, Values, Object> respond) {
    }

    /// Who uses the browser.
    ///
    /// @param user name of the user; empty if nobody is logged in
    /// @param login whether the cluster has users and nobody is logged in
    record Visitor(String user, boolean login) {
    }

    /// What is known without a login.
    ///
    /// @param trouble why logins fail, and what to do; missing if the member has a leader
    record Health(Optional<String> trouble) {
    }

    List<Own> all() {
        return List.of(
                new Own(Call.read("session", "Returns who is logged in.")
                        .signature(Visitor.class), (context, values) -> visitor(context)),
                new Own(Call.read("health", "Says whether logins can work. Needs no login.")
                        .signature(Health.class), (context, values) -> new Health(trouble())),
                new Own(Call.change("login", "Logs in a user of the cluster. The response sets the"
                        + " cookie of a new session.")
                        .needs("name", Type.STRING, "The user's name.")
                        .needs("password", Type.SECRET, "The user's password.")
                        .signature(Visitor.class), this::logIn),
                new Own(Call.change("logout", "Ends the session.")
                        .signature(Visitor.class), (context, values) -> {
                            users.logOut(context);
                            return new Visitor("", true);
                        }),
                new Own(Call.change("confirmations", "Describes a change that must be confirmed,"
                        + " and returns the token for the header Confirmation of the same request."
                        + " It is valid once, for two minutes.")
                        .needs("call", Type.STRING, "The path of the change below /api/v1/.")
                        .needs("request", Type.OBJECT, "The parameters of the change.")
                        .signature(Calls.Question.class), calls::question));
    }

    private Visitor visitor(Context context) {
        String name = users.name(context);
        return new Visitor(name, name.isEmpty() && users.mustLogIn());
    }

    private Visitor logIn(Context context, Values values) {
        try {
            users.logIn(context, values.text("name"), values.text("password"));
        } catch (KvException failure) {
            // The usual advice, to look at the overview, needs a login.
            if (failure.status() == StatusCode.DEADLINE_EXCEEDED
                    || failure.status() == StatusCode.UNAVAILABLE
                            && !Handshakes.hasFailed(failure.getMessage())) {
                throw new Refusal(503,
                        trouble().orElse("The cluster did not respond in time. Try again.")
                                + " The login ended with: " + failure.getMessage());
            }
            throw failure;
        }
        return new Visitor(values.text("name"), false);
    }

    private Optional<String> trouble() {
        QuorumDiagnosis.Finding finding =
                QuorumDiagnosis.Finding.of("this console's member", metricsText());
        Verdict verdict = new QuorumDiagnosis(List.of(finding)).verdict();
        return finding.state() == QuorumDiagnosis.State.HAS_LEADER ? Optional.empty()
                : Optional.of(verdict.sentence() + " " + verdict.advice());
    }

    private String metricsText() {
        try {
            return metrics.get();
        } catch (RuntimeException unreachable) {
            return "";
        }
    }
}
