package kv.member.call.limit;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kv.api.report.LimitRecord;
import kv.api.report.LimitsReport;
import kv.api.report.ReportJson;
import kv.member.call.local.LocalCall;
import kv.member.log.Log;
import kv.store.file.FileAccess;

/// Lists, sets and lifts the limits of this member. Each call answers with all limits. Any thread.
///
/// A change takes effect even if it cannot be saved, because a full disk may be part of the
/// incident. The answers then have the field `unsaved` with the reason.
public final class LimitCalls {

    private static final Log LOG = Log.of(LimitCalls.class);
    private static final int MAX_LIMITS = 1_000;

    private final LimitFile file;
    private final ClientLimits clientLimits;
    /// The allowance of each limited user or address. This object's lock guards this field and the
    /// next.
    private final Map<LimitSubject, LimitAllowance> limits = new LinkedHashMap<>();
    /// Why the limits could not be saved; null while the file has the current limits.
    private String saveError;

    /// Reads the saved limits, and passes them to [ClientLimits].
    public LimitCalls(FileAccess files, Path path, ClientLimits clientLimits) {
        this.file = new LimitFile(files, path);
        this.clientLimits = clientLimits;
        file.read().forEach(limit -> limits.put(limit.subject(), clientLimits.newAllowance(limit)));
        clientLimits.use(limits.values());
        if (!limits.isEmpty()) {
            LOG.warn("some clients are limited", "limits", limits.size(), "path", path);
        }
    }

    /// The calls under `/kvd/` that list and change limits. Only root may make them.
    public List<LocalCall> calls() {
        return List.of(LocalCall.forRoot("limits", (request, user) -> list()),
                LocalCall.change("set-limit", (request, user) -> set(RateLimit.of(read(request)))),
                LocalCall.change("lift-limit",
                        (request, user) -> lift(LimitSubject.of(read(request)))),
                LocalCall.change("lift-all-limits", (request, user) -> liftAll()));
    }

    private static LimitRecord read(JsonObject request) {
        return ReportJson.read(request, LimitRecord.class);
    }

    private synchronized LimitsReport set(RateLimit limit) {
        if (limits.size() >= MAX_LIMITS && !limits.containsKey(limit.subject())) {
            throw LimitSubject.invalid("there are " + MAX_LIMITS + " limits already; lift some");
        }
        limits.put(limit.subject(), clientLimits.newAllowance(limit));
        LOG.info("set a limit", "limit", ReportJson.tree(limit.toRecord()));
        return applyAndSave();
    }

    private synchronized LimitsReport lift(LimitSubject subject) {
        if (limits.remove(subject) != null) {
            LOG.info("lifted a limit", subject.kind().toString(), subject.name());
        }
        return applyAndSave();
    }

    private synchronized LimitsReport liftAll() {
        LOG.info("lifted all limits", "limits", limits.size());
        limits.clear();
        return applyAndSave();
    }

    private LimitsReport applyAndSave() {
        clientLimits.use(limits.values());
        try {
            file.write(limits.values().stream().map(LimitAllowance::limit).toList());
            saveError = null;
        } catch (IOException failed) {
            saveError = failed.toString();
            LOG.warn("the limits of clients are not saved", "path", file.path(), "error", saveError,
                    "next-step", "repeat the change when the file can be written");
        }
        return list();
    }

    private synchronized LimitsReport list() {
        return new LimitsReport(limits.values().stream()
                .map(allowance -> allowance.limit().toRecord()
                        .withRefused(allowance.refusalCount()))
                .toList(), saveError);
    }
}
