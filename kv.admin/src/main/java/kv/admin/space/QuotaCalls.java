package kv.admin.space;

import java.util.List;
import java.util.Optional;
import kv.admin.cluster.Links;
import kv.admin.frame.Blob;
import kv.admin.frame.Call;
import kv.admin.frame.Confirmation;
import kv.admin.frame.Inline;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.TypedNumbers;
import kv.admin.frame.Values;
import kv.admin.frame.Visit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.report.QuotaDefinition;
import kv.client.cluster.Topic;
import kv.client.keys.KeySpace;
import kv.client.quota.ClusterQuotas;
import kv.client.quota.QuotaDefinitions;
import kv.client.quota.QuotaReview;
import kv.client.quota.QuotaRow;
import kv.client.safety.GraveAction;

/// The console's API calls that list, set and remove prefix quotas. Stateless.
final class QuotaCalls {

    private static final String PREFIX_HELP = "The beginning of the keys that the quota covers.";

    /// A [QuotaRow] as JSON.
    record Quota(Blob prefix, Optional<Long> usedBytes, Optional<Long> maxBytes,
            Optional<Long> usedKeys, Optional<Long> maxKeys, Optional<Long> percent,
            boolean warnOnly, long refused, String state, String problem) {

        static Quota of(QuotaRow row) {
            return new Quota(Blob.of(row.prefix()), row.bytes().used(), row.bytes().limit(),
                    row.keys().used(), row.keys().limit(), row.percentUsed(), row.warnOnly(),
                    row.refusedCount(), row.state(), row.problem());
        }
    }

    /// @param permitted whether the user may read the definitions
    /// @param warnings the members that do not enforce quotas, or have not answered
    record Quotas(boolean permitted, List<Quota> quotas, List<String> warnings,
            @Inline Links links) {

        Quotas(boolean permitted, List<Quota> quotas, List<String> warnings) {
            this(permitted, quotas, warnings, Links.of(Topic.PREFIX_QUOTAS));
        }
    }

    /// What was changed, for the user.
    record QuotaChange(String sentence) {
    }

    /// The quota that was set, with its [QuotaReview].
    record QuotaSetting(String sentence, String usage, List<String> warnings) {
    }

    private QuotaCalls() {
    }

    static Call list() {
        return Call.read("space/quotas", "Lists the prefix quotas. Only root sees their usage.")
                .returns(Quotas.class, QuotaCalls::onList);
    }

    static Call set() {
        return Call.change("space/set-quota", "Sets or replaces the quota of a prefix.")
                .needs("prefix", Type.STRING, PREFIX_HELP)
                .takes("bytes", Type.STRING, "The limit of live bytes, such as 500MiB.")
                .takes("keys", Type.INTEGER, "The limit of live keys.")
                .takes("warnOnly", Type.BOOLEAN, "Reports the usage, but refuses no write.")
                .returns(QuotaSetting.class, QuotaCalls::onSet);
    }

    static Call remove() {
        return Call.change("space/remove-quota", "Removes the quota of a prefix. The keys stay.")
                .takes("prefix", Type.KEY, PREFIX_HELP)
                .confirmedBy(visit -> Confirmation.of(GraveAction.REMOVE_QUOTA.question(
                        visit.values().bytes("prefix").toStringUtf8())))
                .returns(QuotaChange.class, QuotaCalls::onRemove);
    }

    private static Quotas onList(Visit visit) {
        KeySpace keys = KeySpace.of(visit.cluster());
        try {
            if (!QuotaDefinitions.anyExist(keys)) {
                return new Quotas(true, List.of(), List.of());
            }
        } catch (KvException refusal) {
            if (refusal.status() != StatusCode.PERMISSION_DENIED) {
                throw refusal;
            }
            // This is no error, because such a user may still use the rest of the page.
            return new Quotas(false, List.of(), List.of());
        }
        ClusterQuotas members = ClusterQuotas.read(visit.members());
        return new Quotas(
                true, members.rows(keys).stream().map(Quota::of).toList(), members.warnings());
    }

    private static QuotaSetting onSet(Visit visit) {
        QuotaDefinition quota = definition(visit.values());
        String sentence = QuotaDefinitions.set(KeySpace.of(visit.cluster()), quota);
        QuotaReview review = QuotaReview.read(visit.members(), quota);
        return new QuotaSetting(sentence, review.usage(), review.warnings());
    }

    private static QuotaChange onRemove(Visit visit) {
        QuotaDefinitions.remove(KeySpace.of(visit.cluster()), visit.values().bytes("prefix"));
        return new QuotaChange("The quota is removed.");
    }

    private static QuotaDefinition definition(Values values) {
        try {
            return new QuotaDefinition(values.text("prefix"),
                    values.has("bytes") ? TypedNumbers.bytes(values.text("bytes")) : null,
                    values.has("keys") ? values.number("keys", 0) : null, values.flag("warnOnly"));
        } catch (IllegalArgumentException invalid) {
            throw Refusal.invalid("The quota was not set: " + invalid.getMessage() + ".");
        }
    }
}
