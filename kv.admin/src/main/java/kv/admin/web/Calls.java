package kv.admin.web;

import io.javalin.http.Context;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import kv.admin.frame.Attempt;
import kv.admin.frame.Call;
import kv.admin.frame.Confirmation;
import kv.admin.frame.Credentials;
import kv.admin.frame.Live;
import kv.admin.frame.Refusal;
import kv.admin.frame.Signature.Kind;
import kv.admin.frame.UnfinishedChange;
import kv.admin.frame.Values;
import kv.admin.frame.Visit;
import kv.admin.guard.AuditLog;
import kv.admin.guard.OneTimeTokens;
import kv.admin.guard.Session;
import kv.admin.guard.Users;
import kv.api.KvException;
import kv.api.spi.console.ConsoleOptions;

/// Runs the calls of all pages, with the guards that they declare. Thread-safe.
///
/// Changes are logged with user and address. Those that ask for a confirmation need a one-time
/// token in the header `Confirmation`, which [#question] issues.
final class Calls {

    private final ConsoleOptions options;
    private final Users users;
    private final List<Call> calls;
    private final OneTimeTokens tokens = new OneTimeTokens(System::nanoTime);

    /// What a user must confirm before a change.
    ///
    /// @param token the value for the header `Confirmation` of the same request
    /// @param question what will happen
    /// @param typed what the user must type; empty if a click is enough
    /// @param sample some of the affected objects
    record Question(String token, String question, String typed, List<String> sample) {
    }

    Calls(ConsoleOptions options, Users users, List<Call> calls) {
        this.options = options;
        this.users = users;
        this.calls = List.copyOf(calls);
    }

    /// Runs a call with the rights of the user.
    Object run(Call call, Context context, Values values) {
        Session session = users.admit(context, call.signature().open());
        Visit visit = visit(context, session, values);
        var browser = new BrowserPresence(context);
        browser.require();
        if (!call.signature().logged()) {
            Object answer = browser.read(call.action(), visit);
            return answer instanceof Live live
                    ? new UntilLogout(live, () -> users.lasts(session), visit, System::nanoTime)
                    : answer;
        }
        if (call.signature().kind() == Kind.CHANGE) {
            checkWritable();
        }
        call.confirmation().ifPresent(question -> checkConfirmed(
                tokens.redeem(context.header("Confirmation"), session, request(call, values)),
                () -> question.apply(visit)));
        String result = "failed";
        try {
            Object answer = call.action().answer(visit);
            result = answer instanceof Attempt attempt && !attempt.done()
                    ? "not done, because somebody else was faster" : "done";
            return answer;
        } catch (KvException | Refusal refusal) {
            result = "failed: " + refusal.getMessage();
            throw refusal instanceof KvException failure && call.signature().kind() == Kind.CHANGE
                    ? Answers.explainChange(failure) : refusal;
        } catch (UnfinishedChange halfway) {
            result = "failed: " + halfway.refusal().getMessage() + ". " + halfway.getMessage();
            throw Answers.append(Answers.explain(halfway.refusal()), halfway.getMessage());
        } finally {
            AuditLog.write(session.user(), context.ip(),
                    call.signature().path() + " " + values.summary(), result);
        }
    }

    private Visit visit(Context context, Session session, Values values) {
        var credentials = new BrowserCredentials(
                users, session, context.ip().replaceAll("[^!-~]", "?"));
        return new Visit(values, options.session(), credentials, session.user());
    }

    /// Reads the session's token for each call, because a live page outlasts a renewal.
    private record BrowserCredentials(Users users, Session session, String address)
            implements Credentials {

        /// The member sees the console's address, so its audit is told the browser's.
        @Override
        public Map<String, String> metadata() {
            Map<String, String> caller = new HashMap<>(session.credentials());
            caller.put("x-forwarded-for", address);
            return Map.copyOf(caller);
        }

        @Override
        public void renew() {
            users.renewToken(session);
        }
    }

    /// Asks the question again, because keys may have been added while the user was reading it.
    private static void checkConfirmed(Optional<String> typed, Supplier<Confirmation> now) {
        if (typed.isEmpty()) {
            throw new Refusal(428, "This change has no confirmation from the last two minutes."
                    + " Try again; scripts get the header Confirmation from api/v1/confirmations.");
        }
        if (!typed.get().equals(now.get().typed())) {
            throw new Refusal(409, "The number of affected keys has changed in the meantime, so"
                    + " nothing was done. Try again.");
        }
    }

    private void checkWritable() {
        if (options.readOnly()) {
            throw new Refusal(403, "This console is read-only.");
        }
    }

    /// Returns the question that a change asks, with a token for that change.
    ///
    /// @param values `call`, the path of the change, and `request`, its parameters
    Question question(Context context, Values values) {
        checkWritable();
        Call call = find(values.text("call"));
        Values request = Values.ofBody(
                call.signature().parameters(), values.object("request").toString());
        Session session = users.remember(context);
        Confirmation asked = call.confirmation().orElseThrow()
                .apply(visit(context, session, request));
        return new Question(tokens.issue(session, request(call, request), asked.typed()),
                asked.question(), asked.typed(), asked.sample());
    }

    private Call find(String path) {
        Optional<Call> found = calls.stream().filter(call -> call.confirmation().isPresent()
                && call.signature().path().equals(path)).findFirst();
        return found.orElseThrow(
                () -> Refusal.invalid("There is no change " + path + " that must be confirmed."));
    }

    private static String request(Call call, Values values) {
        return call.signature().path() + "\n" + values;
    }
}
