package kv.member.service.auth.token;

import com.google.protobuf.ByteString;
import java.util.Optional;

/// The users of a cluster that has only `ann`.
///
/// @param hash the hash of her password
record OneUser(long revision, ByteString hash) implements Tokens.Accounts {

    static final ByteString HASH = hash('.', 'a');

    /// A text with the form of a bcrypt hash, whose two parts each repeat one character.
    static ByteString hash(char salt, char ofPassword) {
        return ByteString.copyFromUtf8(
                "$2a$10$" + ("" + salt).repeat(22) + ("" + ofPassword).repeat(31));
    }

    static OneUser at(long revision) {
        return new OneUser(revision, HASH);
    }

    @Override
    public Optional<ByteString> passwordHash(String user) {
        return user.equals("ann") ? Optional.of(hash) : Optional.empty();
    }
}
