package kv.member.auth.token;

import com.google.protobuf.ByteString;
import java.util.Optional;

/// The users of a cluster that has only `ann`.
///
/// @param hash the hash of her password
record OneUser(long revision, ByteString hash) implements Tokens.Accounts {

    static final ByteString HASH = ByteString.copyFromUtf8("a hash");

    static OneUser at(long revision) {
        return new OneUser(revision, HASH);
    }

    @Override
    public Optional<ByteString> passwordHash(String user) {
        return user.equals("ann") ? Optional.of(hash) : Optional.empty();
    }
}
