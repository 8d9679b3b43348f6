package kv.member.call.local;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.report.UserReport;
import kv.store.auth.Account;
import kv.store.auth.AuthState;

/// Answers `/kvd/user`. Any thread.
///
/// @param users returns the current users
public record UserCall(Supplier<AuthState> users) implements LocalCall.Handler {

    @Override
    public UserReport answer(JsonObject request, String caller) {
        if (!(request.get("name") instanceof JsonPrimitive name)) {
            throw new KvException(StatusCode.INVALID_ARGUMENT, "kvd: give the user's name");
        }
        return new UserReport(users.get().account(name.getAsString())
                .filter(Account::withoutPassword).isPresent());
    }
}
