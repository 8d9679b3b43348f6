package kv.member.quota;

import com.google.gson.JsonObject;
import kv.api.report.QuotaDefinition;
import kv.api.report.QuotasReport;
import kv.member.call.local.LocalCall;
import kv.store.mvcc.MvccStore;
import kv.store.quota.PrefixQuota;
import kv.store.quota.PrefixUsage;
import kv.store.quota.QuotaTable;

/// Answers `/kvd/quotas`. Any thread.
///
/// @param store has the quotas and their usage
public record QuotasCall(MvccStore store) implements LocalCall.Handler {
    @Override
    public QuotasReport answer(JsonObject request, String user) {
        // In this order, a report that is not counting has all definitions up to its revision.
        long revision = store.view().revision();
        boolean counting = store.quotas().isCounting();
        QuotaTable table = store.quotas().table();
        return new QuotasReport(revision, counting,
                table.quotas().stream().map(QuotasCall::usageOf).toList(), table.invalid());
    }

    private static QuotasReport.Usage usageOf(PrefixQuota quota) {
        QuotaDefinition definition = quota.definition();
        PrefixUsage usage = quota.usage();
        boolean counted = usage.isCounted();
        return new QuotasReport.Usage(definition.prefix(), definition.bytes(), definition.keys(),
                definition.warnOnly(), counted ? usage.bytes() : null,
                counted ? usage.keys() : null, usage.refusedWrites().sum());
    }
}
