package kv.client.quota;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.report.QuotaDefinition;
import kv.api.text.SizeText;
import kv.client.keys.KeyPrefix;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.keys.PagedRange;

/// Reads and changes the keys that define prefix quotas. The methods block, and throw a
/// [KvException] if the change is not allowed. Stateless.
public final class QuotaDefinitions {

    private static final ByteString KEY_PREFIX =
            ByteString.copyFromUtf8(QuotaDefinition.KEY_PREFIX);
    /// Members ignore the keys after these.
    private static final int MAX_KEYS = 2 * QuotaDefinition.MAX_QUOTAS;
    private static final int MAX_ATTEMPTS = 50;

    /// One key under `_kvd/quotas/`.
    ///
    /// @param definition null if the key or its value is malformed
    /// @param problem what is malformed; otherwise empty
    record Stored(
            ByteString prefix, long createRevision, QuotaDefinition definition, String problem) {
    }

    private QuotaDefinitions() {
    }

    /// Reads a limit of bytes, such as `2GiB`. Returns null for null, which means no limit.
    ///
    /// @throws IllegalArgumentException if the text is no size
    public static Long parseSize(String text) {
        if (text == null) {
            return null;
        }
        return SizeText.parse(text).orElseThrow(() -> new IllegalArgumentException(
                "\"" + text + "\" is not a size: give bytes or a unit, such as 500MiB or 1.5GiB"));
    }

    /// Whether any definition is stored. Needs no quorum.
    public static boolean anyExist(KeySpace keys) {
        return keys.range(KeyRange.prefix(KEY_PREFIX).request().setCountOnly(true)
                .setSerializable(true).build()).getCount() > 0;
    }

    static List<Stored> read(KeySpace keys) {
        return parse(new PagedRange(keys, KEY_PREFIX, 0));
    }

    private static List<Stored> parse(PagedRange range) {
        List<Stored> all = new ArrayList<>();
        while (all.size() <= MAX_KEYS && range.hasNext()) {
            KeyValue pair = range.next();
            ByteString prefix = pair.getKey().substring(KEY_PREFIX.size());
            try {
                all.add(new Stored(prefix, pair.getCreateRevision(),
                        QuotaDefinition.parse(pair.getKey(), pair.getValue()), ""));
            } catch (IllegalArgumentException malformed) {
                all.add(new Stored(prefix, pair.getCreateRevision(), null, malformed.getMessage()));
            }
        }
        return all;
    }

    /// Stores a quota in place of an earlier one for the same prefix. Of two concurrent calls with
    /// overlapping prefixes, only one succeeds.
    ///
    /// @return the new limits and the replaced ones, in sentences for the user
    public static String set(KeySpace keys, QuotaDefinition quota) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            PagedRange range = new PagedRange(keys, KEY_PREFIX, 0);
            List<Stored> rivals = parse(range);
            rivals.removeIf(stored -> stored.definition() == null);
            Optional<Stored> earlier = rivals.stream()
                    .filter(stored -> stored.definition().key().equals(quota.key())).findFirst();
            String replaced = "";
            if (earlier.isPresent()) {
                // Members prefer the older quota, so a younger one must not block this change.
                rivals.removeIf(rival -> rival.createRevision() >= earlier.get().createRevision());
                replaced = " Before: " + describe(earlier.get().definition()) + ".";
            }
            requireRoom(quota, rivals);
            if (putIfUnchanged(keys, quota, range.revision())) {
                return "Quota of " + quota.prefix() + ": " + describe(quota) + "." + replaced;
            }
        }
        throw new KvException(StatusCode.ABORTED, "other clients keep changing quotas: try again");
    }

    private static void requireRoom(QuotaDefinition quota, List<Stored> rivals) {
        for (Stored rival : rivals) {
            String prefix = rival.definition().prefix();
            if (QuotaDefinition.overlap(quota.prefix(), prefix)) {
                throw new KvException(StatusCode.FAILED_PRECONDITION, quota.prefix()
                        + " overlaps the quota of " + prefix + ": remove that quota first");
            }
        }
        if (rivals.size() >= QuotaDefinition.MAX_QUOTAS) {
            throw new KvException(StatusCode.FAILED_PRECONDITION, "there are already "
                    + QuotaDefinition.MAX_QUOTAS + " quotas: remove one first");
        }
    }

    private static boolean putIfUnchanged(KeySpace keys, QuotaDefinition quota, long revision) {
        return keys.txn(TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(KEY_PREFIX)
                        .setRangeEnd(KeyPrefix.end(KEY_PREFIX)).setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.LESS).setModRevision(revision + 1))
                .addSuccess(RequestOp.newBuilder().setRequestPut(
                        PutRequest.newBuilder().setKey(quota.key()).setValue(quota.value())))
                .build()).getSucceeded();
    }

    private static String describe(QuotaDefinition quota) {
        return (quota.bytes() == null ? "unlimited bytes" : SizeText.binary(quota.bytes()))
                + " and " + (quota.keys() == null ? "unlimited" : quota.keys())
                + (Objects.equals(quota.keys(), 1L) ? " key" : " keys")
                + (quota.warnOnly() ? ", warn only" : "");
    }

    /// Removes a definition, even an invalid one. The keys of the prefix stay.
    public static void remove(KeySpace keys, ByteString prefix) {
        TxnResponse response = keys.txn(TxnRequest.newBuilder().addSuccess(
                RequestOp.newBuilder().setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(KEY_PREFIX.concat(prefix)))).build());
        if (response.getResponses(0).getResponseDeleteRange().getDeleted() == 0) {
            throw new KvException(StatusCode.NOT_FOUND, "there is no quota for exactly \""
                    + prefix.toStringUtf8() + "\": quota list shows the prefixes");
        }
    }
}
