package kv.member.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.backup.archive.LogFingerprint;
import kv.member.consensus.command.CommandPayload;
import kv.store.bolt.SnapshotTrailer;
import kv.store.password.Bcrypt;
import kv.store.wal.EncodedEntry;

/// Removes tokens and clear-text passwords from log entries before they are backed up. All members
/// get the same result, and applying it gives the same users with the same passwords.
final class SecretScrubber {

    private SecretScrubber() {
    }

    static EncodedEntry removeFrom(EncodedEntry entry) {
        try {
            if (!LogFingerprint.restartsAt(entry) || !mayContainSecret(entry.content())) {
                return entry;
            }
            InternalRaftRequest.Builder command =
                    CommandPayload.parse(entry.content()).request().toBuilder();
            clean(command, entry.term() + " " + entry.index() + " " + command.getHeader().getID());
            return EncodedEntry.of(
                    entry.index(), entry.term(), entry.type(), command.build().toByteArray());
        } catch (IOException e) {
            throw new IllegalStateException("an applied entry cannot be decoded: " + entry, e);
        }
    }

    /// Whether an encoded command is of a kind that can contain a secret. Reads only the top-level
    /// field numbers, which is fast for any size and depth.
    private static boolean mayContainSecret(byte[] command) throws IOException {
        CodedInputStream fields = CodedInputStream.newInstance(command);
        for (int tag = fields.readTag(); tag != 0; tag = fields.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            if (number == InternalRaftRequest.AUTHENTICATE_FIELD_NUMBER
                    || number == InternalRaftRequest.AUTH_USER_ADD_FIELD_NUMBER
                    || number == InternalRaftRequest.AUTH_USER_CHANGE_PASSWORD_FIELD_NUMBER) {
                return true;
            }
            fields.skipField(tag);
        }
        return false;
    }

    private static void clean(InternalRaftRequest.Builder command, String unique) {
        if (command.hasAuthenticate()) {
            command.getAuthenticateBuilder().clearPassword().clearSimpleToken();
        }
        if (command.hasAuthUserAdd()) {
            AuthUserAddRequest.Builder user = command.getAuthUserAddBuilder();
            user.setHashedPassword(hash(user.getPassword(), user.getHashedPassword(), unique))
                    .clearPassword();
        }
        if (command.hasAuthUserChangePassword()) {
            AuthUserChangePasswordRequest.Builder user = command.getAuthUserChangePasswordBuilder();
            user.setHashedPassword(hash(user.getPassword(), user.getHashedPassword(), unique))
                    .clearPassword();
        }
    }

    /// Returns the entry's password hash, or computes one, because entries of etcd 3.4 have only
    /// the clear password.
    private static String hash(String password, String hash, String unique) {
        if (password.isEmpty() || !hash.isEmpty()) {
            return hash;
        }
        byte[] bytes = password.getBytes(UTF_8);
        byte[] salt = SnapshotTrailer.digest().digest(unique.getBytes(UTF_8));
        return Base64.getEncoder().encodeToString(Bcrypt.hash(
                Arrays.copyOf(bytes, Math.min(bytes.length, Bcrypt.MAX_PASSWORD_BYTES)),
                Bcrypt.DEFAULT_COST, Arrays.copyOf(salt, Bcrypt.SALT_BYTES)));
    }
}
