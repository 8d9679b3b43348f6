package kv.client.leases;

import com.google.protobuf.ByteString;
import java.util.Optional;
import kv.api.pb.mvccpb.KeyValue;

/// Recognises the keys of locks and elections: a name, `/`, and the id of the key's own lease in
/// hexadecimal. Stateless.
///
/// The order in which such keys were created decides who holds the lock. So only their owners may
/// write or delete them, and the tools that copy or restore keys leave them out. The rule needs no
/// live lease, because the history and an export keep the lease's id with the key.
///
/// A registration such as `services/web/LEASE` cannot be told from a candidate of an election. It
/// counts as one, because a second leader does more harm than a service that must register again.
public final class LockKeys {

    /// Tells users why such keys were left out.
    public static final String EXPLANATION = "A key that ends with the ID of its own lease belongs"
            + " to a lock, an election or a registration, and only its owner may write it.";

    private LockKeys() {
    }

    /// Whether a key belongs to a lock or an election. The pair needs its lease, which etcd 3.7
    /// leaves out of a read of only keys.
    public static boolean matches(KeyValue pair) {
        return nameOf(pair.getKey(), pair.getLease()).isPresent();
    }

    /// Returns the name of the lock or election to which a key with this lease belongs.
    public static Optional<ByteString> nameOf(ByteString key, long lease) {
        if (lease == 0) {
            return Optional.empty();
        }
        // Go writes a negative id with a sign, and clients in other languages without.
        return withoutEnd(key, Long.toString(lease, 16))
                .or(() -> withoutEnd(key, Long.toHexString(lease)));
    }

    private static Optional<ByteString> withoutEnd(ByteString key, String id) {
        ByteString end = ByteString.copyFromUtf8("/" + id);
        return key.endsWith(end)
                ? Optional.of(key.substring(0, key.size() - end.size())) : Optional.empty();
    }
}
