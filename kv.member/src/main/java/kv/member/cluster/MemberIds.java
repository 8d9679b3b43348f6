package kv.member.cluster;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Collection;

/// Derives the ids of members and clusters as etcd does, so that all initial members get the same
/// ids without communication.
public final class MemberIds {

    private MemberIds() {
    }

    /// Computes the id of an initial member: the first eight bytes of the SHA-1 of its peer URLs
    /// and the cluster's token.
    ///
    /// @param peerUrls in any order
    public static long member(Collection<String> peerUrls, String token) {
        String[] sorted = peerUrls.toArray(String[]::new);
        Arrays.sort(sorted);
        return firstLong(sha1((String.join("", sorted) + token).getBytes(StandardCharsets.UTF_8)));
    }

    /// Computes the id of the cluster: the first eight bytes of the SHA-1 of the initial members'
    /// ids, in ascending unsigned order.
    public static long cluster(Collection<Long> memberIds) {
        ByteBuffer ids = ByteBuffer.allocate(memberIds.size() * Long.BYTES);
        memberIds.stream().sorted(Long::compareUnsigned).forEach(ids::putLong);
        return firstLong(sha1(ids.array()));
    }

    private static long firstLong(byte[] hash) {
        return ByteBuffer.wrap(hash).getLong();
    }

    private static byte[] sha1(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-1").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-1", e);
        }
    }
}
