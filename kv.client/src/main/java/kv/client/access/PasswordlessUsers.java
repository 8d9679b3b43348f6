package kv.client.access;

import java.util.List;
import java.util.Map;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.report.UserReport;
import kv.api.service.AuthService;
import kv.api.service.ClientCall;
import kv.client.call.Caller;
import kv.client.local.MemberCalls;

/// Recognises the users who can have no password. The caller blocks. Stateless.
public final class PasswordlessUsers {

    private PasswordlessUsers() {
    }

    /// Whether a user is known to be one of them.
    public static boolean includes(MemberCalls calls, String user) {
        List<Boolean> answers = askMembers(calls, user);
        return answers.isEmpty() ? tryLogin(calls, user) : answers.contains(true);
    }

    private static List<Boolean> askMembers(MemberCalls calls, String user) {
        try {
            return calls.askAll("user", Map.of("name", user), UserReport.class,
                    (unused, report) -> report.passwordless()).values();
        } catch (KvException refusal) {
            if (calls.logsInAgain() && Logins.outdated(refusal)) {
                throw refusal;
            }
            return List.of();
        }
    }

    /// etcd tells it only by the way it refuses a login, and so not while authentication is off.
    private static boolean tryLogin(MemberCalls calls, String user) {
        try {
            new Caller(calls.session().services(), () -> ClientCall.within(calls.timeout()))
                    .ask(AuthService.class, AuthService::authenticate,
                            AuthenticateRequest.newBuilder().setName(user).build());
            return false;
        } catch (KvException refusal) {
            return Logins.isPasswordless(refusal);
        }
    }
}
