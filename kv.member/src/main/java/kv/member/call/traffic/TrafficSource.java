package kv.member.call.traffic;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3electionpb.LeaderRequest;
import kv.api.pb.v3electionpb.ProclaimRequest;
import kv.api.pb.v3electionpb.ResignRequest;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.pb.v3lockpb.UnlockRequest;

/// The user, address and key prefix for which a request's traffic is counted. Names are told apart
/// by 64-bit hashes, so that counting creates no strings.
///
/// @param user empty without a login
/// @param peer host and port
/// @param key begins with the prefix; empty for a request without keys
/// @param prefixBytes the length of the prefix
public record TrafficSource(String user, String peer, ByteString key, int prefixBytes) {
    /// The maximum length of a counted key prefix; a longer one is truncated.
    static final int MAX_PREFIX_BYTES = 64;
    private static final int PREFIX_FOLDER_COUNT = 2;
    private static final long HASH_MULTIPLIER = 0x9E3779B97F4A7C15L;

    /// @param request the call's request; null if none has arrived yet
    public static TrafficSource of(String user, String peer, MessageLite request) {
        return ofKey(user, peer, firstKey(request));
    }

    /// The prefix of a key is its first two folders, such as `/registry/pods/`. A key outside of
    /// any folder is its own prefix.
    public static TrafficSource ofKey(String user, String peer, ByteString key) {
        int limit = Math.min(key.size(), MAX_PREFIX_BYTES);
        int end = limit;
        for (int at = 1, folders = 0; at < limit && folders < PREFIX_FOLDER_COUNT; at++) {
            if (key.byteAt(at) == '/') {
                end = at + 1;
                folders++;
            }
        }
        return new TrafficSource(user, peer, key, end);
    }

    /// The source of the next request of a stream. It keeps no more of the key than the prefix.
    public TrafficSource next(MessageLite request) {
        TrafficSource found = of(user, peer, request);
        return found.prefixBytes == 0 ? this : new TrafficSource(user, peer,
                ByteString.copyFrom(found.prefix().asReadOnlyByteBuffer()), found.prefixBytes);
    }

    private static ByteString firstKey(MessageLite request) {
        return switch (request) {
            case PutRequest put -> put.getKey();
            case RangeRequest range -> range.getKey();
            case TxnRequest txn -> firstKey(txn);
            case DeleteRangeRequest deletion -> deletion.getKey();
            case WatchRequest watch -> watch.getCreateRequest().getKey();
            case LockRequest lock -> lock.getName();
            case UnlockRequest unlock -> unlock.getKey();
            case CampaignRequest campaign -> campaign.getName();
            case LeaderRequest leader -> leader.getName();
            case ProclaimRequest proclaim -> proclaim.getLeader().getKey();
            case ResignRequest resign -> resign.getLeader().getKey();
            case null, default -> ByteString.EMPTY;
        };
    }

    private static ByteString firstKey(TxnRequest txn) {
        if (txn.getSuccessCount() == 0 && txn.getCompareCount() > 0) {
            return txn.getCompare(0).getKey();
        }
        RequestOp first = txn.getSuccessCount() > 0 ? txn.getSuccess(0)
                : txn.getFailureCount() > 0 ? txn.getFailure(0) : RequestOp.getDefaultInstance();
        return switch (first.getRequestCase()) {
            case REQUEST_PUT -> first.getRequestPut().getKey();
            case REQUEST_RANGE -> first.getRequestRange().getKey();
            case REQUEST_DELETE_RANGE -> first.getRequestDeleteRange().getKey();
            case REQUEST_TXN -> firstKey(first.getRequestTxn());
            case REQUEST_NOT_SET -> ByteString.EMPTY;
        };
    }

    /// A peer's address without its port, such as `127.0.0.1` or `[::1]`.
    public static String host(String peer) {
        return peer.substring(0, hostLength(peer));
    }

    private static int hostLength(String peer) {
        int at = peer.length() - 1;
        while (at >= 0 && peer.charAt(at) >= '0' && peer.charAt(at) <= '9') {
            at--;
        }
        return at > 0 && peer.charAt(at) == ':' ? at : peer.length();
    }

    ByteString prefix() {
        return key.substring(0, prefixBytes);
    }

    long userHash() {
        return hash(user, user.length());
    }

    long addressHash() {
        return hash(peer, hostLength(peer));
    }

    long prefixHash() {
        long hash = prefixBytes;
        for (int at = 0; at < prefixBytes; at++) {
            hash = mix(hash, key.byteAt(at));
        }
        return hash;
    }

    private static long hash(String text, int length) {
        long hash = length;
        for (int at = 0; at < length; at++) {
            hash = mix(hash, text.charAt(at));
        }
        return hash;
    }

    private static long mix(long hash, int next) {
        return (Long.rotateLeft(hash, 23) ^ next) * HASH_MULTIPLIER;
    }
}
