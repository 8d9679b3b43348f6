package kv.client.quota;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.report.QuotaDefinition;
import kv.api.report.QuotasReport;
import kv.client.keys.KeySpace;
import kv.client.local.MemberAnswers;
import kv.client.local.MemberCalls;
import kv.client.local.MissingAnswer;

/// What the members report about prefix quotas. Immutable.
///
/// @param reports the reports that have arrived, the one with the highest revision first
/// @param missingAnswers the members without a report
public record ClusterQuotas(List<QuotasReport> reports, List<MissingAnswer> missingAnswers) {

    /// Asks all members. The caller blocks.
    public static ClusterQuotas read(MemberCalls calls) {
        try {
            MemberAnswers<QuotasReport> answers = calls.askAll("quotas", MemberCalls.NO_REQUEST,
                    QuotasReport.class, (member, report) -> report);
            return new ClusterQuotas(answers.values().stream()
                    .sorted(Comparator.comparingLong(QuotasReport::revision).reversed()).toList(),
                    answers.missingAnswers());
        } catch (KvException refusal) {
            if (refusal.status() != StatusCode.PERMISSION_DENIED) {
                throw refusal;
            }
            // Other users may still have the right to read and change the definitions.
            return new ClusterQuotas(List.of(),
                    List.of(new MissingAnswer("the members", "only root may see the usage")));
        }
    }

    /// A sentence for each member that does not enforce quotas, or may not.
    public List<String> warnings() {
        List<String> sentences = new ArrayList<>();
        for (MissingAnswer missing : missingAnswers) {
            sentences.add((missing.isUnsupported() ? "Quotas are not enforced by the member "
                    : "No report from ") + missing + ".");
        }
        return sentences;
    }

    /// Reads the definitions, and adds their usage. The stored keys decide what is listed, because
    /// a report can lag behind a change, and etcd has no report.
    public List<QuotaRow> rows(KeySpace keys) {
        return QuotaDefinitions.read(keys).stream().map(this::row).toList();
    }

    private QuotaRow row(QuotaDefinitions.Stored stored) {
        QuotaDefinition quota = stored.definition();
        String problem = quota == null ? stored.problem() : reportedProblem(quota.prefix());
        if (!problem.isEmpty()) {
            return QuotaRow.invalid(stored.prefix(), problem);
        }
        List<QuotasReport.Usage> counted = new ArrayList<>();
        for (QuotasReport report : reports) {
            for (QuotasReport.Usage usage : report.quotas()) {
                if (usage.prefix().equals(quota.prefix()) && usage.usedBytes() != null) {
                    counted.add(usage);
                }
            }
        }
        Long usedBytes = counted.isEmpty() ? null : counted.getFirst().usedBytes();
        Long usedKeys = counted.isEmpty() ? null : counted.getFirst().usedKeys();
        return new QuotaRow(stored.prefix(), QuotaRow.Resource.of(usedBytes, quota.bytes()),
                QuotaRow.Resource.of(usedKeys, quota.keys()), quota.warnOnly(),
                counted.stream().mapToLong(QuotasReport.Usage::refused).sum(),
                state(quota, counted.size()), "");
    }

    private String reportedProblem(String prefix) {
        if (!reports.isEmpty()) {
            for (QuotasReport.Invalid invalid : reports.getFirst().invalid()) {
                if (invalid.prefix().equals(prefix)) {
                    return invalid.reason();
                }
            }
        }
        return "";
    }

    private String state(QuotaDefinition quota, int countedMembers) {
        long unsupported = missingAnswers.stream().filter(MissingAnswer::isUnsupported).count();
        if (countedMembers < reports.size()) {
            return "counting";
        }
        if (quota.warnOnly()) {
            return "warn only";
        }
        if (reports.isEmpty()) {
            return unsupported == missingAnswers.size() ? "not enforced" : "unknown";
        }
        return unsupported == 0 ? "enforced" : "partly enforced";
    }
}
