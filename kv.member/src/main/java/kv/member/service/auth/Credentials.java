package kv.member.service.auth;

import com.google.protobuf.ByteString;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.store.password.Bcrypt;

/// User name and password of a login. The rest of the request is dropped: many logins may be
/// queued, and a request can be large.
///
/// @param name the user's name
/// @param password the first [Bcrypt#MAX_PASSWORD_BYTES] bytes of the password; bcrypt ignores the
///     rest
record Credentials(String name, ByteString password) {

    static Credentials of(AuthenticateRequest request) {
        ByteString password = request.getPasswordBytes();
        return new Credentials(request.getName(), password.size() <= Bcrypt.MAX_PASSWORD_BYTES
                ? password
                : ByteString.copyFrom(
                        password.substring(0, Bcrypt.MAX_PASSWORD_BYTES).toByteArray()));
    }

    /// Formats the credentials without the password, so that it never appears in logs.
    @Override
    public String toString() {
        return name;
    }
}
