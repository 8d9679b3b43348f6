package kv.admin.history;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import kv.admin.frame.Blob;
import kv.admin.frame.Confirmation;
import kv.admin.frame.Refusal;
import kv.admin.frame.TypedNumbers;
import kv.admin.frame.UnfinishedChange;
import kv.admin.frame.Visit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.client.history.ChangeSource;
import kv.client.history.LeaseRestorePolicy;
import kv.client.history.RangeRevert;
import kv.client.history.RangeRevert.Effect;
import kv.client.history.RevisionOrTime;
import kv.client.history.RevisionPeriod;
import kv.client.keys.KeyOutcomeCounts;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.leases.LeaseReader;
import kv.client.safety.GraveAction;

/// Returns a folder to an earlier state. Stateless.
final class FolderRevert {

    /// Maximum number of keys that the result lists for each effect.
    private static final int MAX_NAMED_KEYS = 50;
    /// Servers' default limit on the operations in one transaction.
    private static final int MAX_TXN_OPERATIONS = 128;

    /// The keys on which a revert has the same effect.
    ///
    /// @param effect `restored`, `reverted`, `deleted`, `same`, `conflict`, `expired` or `lock`
    /// @param first the names of the first of these keys
    record Group(String effect, long keys, List<Blob> first) {
    }

    /// What a revert does or would do.
    ///
    /// @param from the revision to which the revert returns
    /// @param to the last revision that the revert undoes
    /// @param writes the number of keys that the revert writes or deletes
    /// @param leased the number of keys that get their earlier lease back, and expire with it
    record Result(long from, long to, long writes, long leased, List<Group> groups) {
    }

    private FolderRevert() {
    }

    static Result preview(Visit visit) {
        String typed = visit.values().text("from").strip().replaceFirst("^@", "");
        long from = TypedNumbers.findWhole(typed).stream().filter(revision -> revision >= 0)
                .findAny().orElseGet(() -> RevisionOrTime.parse(typed, zone(visit)).orElseThrow(
                        () -> Refusal.invalid("Type " + RevisionOrTime.FORMS_HELP + "."))
                        .revision(() -> FolderPast.times(visit)));
        return result(visit, from, RangeRevert::preview);
    }

    private static ZoneId zone(Visit visit) {
        try {
            return visit.values().has("zone")
                    ? ZoneId.of(visit.values().text("zone")) : ZoneOffset.UTC;
        } catch (DateTimeException e) {
            throw Refusal.invalid("There is no time zone " + visit.values().text("zone") + ".");
        }
    }

    /// If the revert deletes keys, the user must confirm it by typing their number.
    static Confirmation confirmation(Visit visit) {
        Result plan = result(visit, visit.values().number("from", 0), RangeRevert::preview);
        long deleted = plan.groups().stream()
                .filter(group -> group.effect().equals(name(Effect.DELETED)))
                .mapToLong(Group::keys).sum();
        return new Confirmation(GraveAction.REVERT_KEYS.question(
                plan.writes() + (plan.writes() == 1 ? " key" : " keys"), plan.from())
                + (deleted == 0 ? "" : " That deletes " + deleted + ".")
                + (plan.leased() == 0 ? ""
                        : " Afterwards, " + plan.leased() + " will expire with a lease."),
                deleted == 0 ? "" : Long.toString(deleted), List.of());
    }

    static Result run(Visit visit) {
        return result(visit, visit.values().number("from", 0), FolderRevert::write);
    }

    private static void write(RangeRevert revert, Consumer<RangeRevert.KeyResult> outcomes) {
        KeyOutcomeCounts<Effect> done = new KeyOutcomeCounts<>();
        try {
            revert.run(outcomes.andThen(outcome -> done.add(outcome.effect())));
        } catch (KvException refusal) {
            throw done.sum(Effect::writes) == 0 ? refusal : new UnfinishedChange(
                    refusal, "revert", done,
                    refusal.code().equals(Optional.of(ErrorCode.COMPACTED))
                            ? "Only a backup has the rest."
                            : "To continue, revert again from revision " + revert.period().from()
                                    + " to " + revert.period().to() + ".");
        }
    }

    private static Result result(
            Visit visit, long from, BiConsumer<RangeRevert, Consumer<RangeRevert.KeyResult>> pass) {
        // The last answer for each lease, so that the count agrees with what the revert does.
        Map<Long, Boolean> known = new HashMap<>();
        LongPredicate leaseExists = id ->
                known.compute(id, (same, old) -> new LeaseReader(visit.cluster()).exists(id));
        var leased = new AtomicLong();
        RangeRevert revert = new RangeRevert(KeySpace.of(visit.cluster()),
                ChangeSource.of(visit.patientCluster()),
                KeyRange.prefix(visit.values().bytes("prefix")),
                new RevisionPeriod(from, visit.values().number("to", 0)),
                new LeaseRestorePolicy(leaseExists, visit.values().flag("permanent")),
                MAX_TXN_OPERATIONS);
        Map<Effect, Long> counts = new EnumMap<>(Effect.class);
        Map<Effect, List<Blob>> named = new EnumMap<>(Effect.class);
        pass.accept(revert, outcome -> {
            if (outcome.effect().writes() && outcome.now().getLease() == 0
                    && known.getOrDefault(outcome.earlier().getLease(), false)) {
                leased.incrementAndGet();
            }
            if (counts.merge(outcome.effect(), 1L, Long::sum) <= MAX_NAMED_KEYS) {
                named.computeIfAbsent(outcome.effect(), absent -> new ArrayList<>())
                        .add(Blob.of(outcome.key()));
            }
        });
        return new Result(from, revert.period().to(),
                counts.keySet().stream().filter(Effect::writes).mapToLong(counts::get).sum(),
                leased.get(), counts.keySet().stream().map(effect ->
                        new Group(name(effect), counts.get(effect), named.get(effect))).toList());
    }

    private static String name(Effect effect) {
        return effect.name().toLowerCase(Locale.ROOT);
    }
}
