package kv.member.service.auth.token;

import com.google.protobuf.ByteString;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.spi.authentication.Identity;

/// Implements an empty `--auth-token=`: logins fail and no token is valid. Clients can still be
/// identified by their certificates.
public final class NoTokens implements Tokens {

    @Override
    public String newPrefix() {
        return "";
    }

    @Override
    public void issue(String prefix, long index, String user) {
        // nothing to store, because there are no tokens
    }

    @Override
    public String text(String prefix, long index, Identity user, ByteString passwordHash) {
        throw new KvException(ErrorCode.AUTH_FAILED);
    }

    @Override
    public Optional<Identity> find(String token, Accounts accounts) {
        return Optional.empty();
    }

    @Override
    public long madeBy(String token) {
        return 0;
    }

    @Override
    public void forget(String user, long authRevision) {
        // nothing to remove, because there are no tokens
    }

    @Override
    public void forgetAll() {
        // nothing to remove, because there are no tokens
    }
}
