package kv.member.service.auth;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.member.cluster.peer.MemberSurvey;
import kv.member.config.RootPasswordFile;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.Proposer;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.member.service.ServiceContext;
import kv.store.auth.Account;
import kv.store.mvcc.ReadView;

/// Turns authentication on in a new cluster, or in a restored one without users, and delays the
/// member's readiness until then.
///
/// The replicated state and the [AuthBaseline] tell which [InitialAuthStep] is due, so any founder
/// continues after a crash. These entries have no conditions, and a late copy of one could undo an
/// operator's `auth disable`. So only the leader proposes them, for its own term, and each once in
/// that term.
///
/// Runs as a chain of the clock's tasks, one at a time.
public final class InitialAuth {

    private static final Log LOG = Log.of(InitialAuth.class);
    private static final long POLL_MS = 20;
    private static final long POLLS_PER_WARNING = 5_000 / POLL_MS;

    private final ServiceContext context;
    private final MemberSurvey survey;
    private final LongSupplier leadingTerm;
    private final Passwords passwords;
    private final Clock clock;
    private final CompletableFuture<Void> ready;
    /// The last proposal that may have entered the log.
    private final AtomicReference<Attempt> proposed = new AtomicReference<>();
    private Optional<AuthBaseline> restored = Optional.empty();
    private long pollCount;

    private record Attempt(long term, InitialAuthStep step) {
    }

    /// @param leadingTerm returns the term in which this member leads and has applied an entry; 0
    ///     if there is none
    /// @param ready is completed when the member may serve clients; failing it ends the work
    public InitialAuth(ServiceContext context, MemberSurvey survey, LongSupplier leadingTerm,
            Passwords passwords, Clock clock, CompletableFuture<Void> ready) {
        this.context = context;
        this.survey = survey;
        this.leadingTerm = leadingTerm;
        this.passwords = passwords;
        this.clock = clock;
        this.ready = ready;
    }

    /// Warns if the file's password is not the visible one. The password stays as it is, because
    /// applications and founders of other releases may read the same file. May wait for the disk.
    public static void warnOfWhitespace(RootPasswordFile file) {
        file.describeWhitespace().ifPresent(whitespace -> LOG.warn(
                "the password in --root-password-file " + whitespace,
                "reason", "blanks and empty lines are part of the password; only the file's last"
                        + " line break is not",
                "next-step", "if that is a mistake, see Blanks in a password file in"
                        + " docs/reference/security.md"));
    }

    /// Called when the member has replayed its log. Reads the file only if a step is due.
    ///
    /// @param baseline present if the cluster was restored without users
    public void begin(RootPasswordFile file, Optional<AuthBaseline> baseline) {
        restored = baseline;
        if (dueStep().isEmpty()) {
            finish();
            return;
        }
        later(() -> {
            String password = file.read();
            passwords.hash(password, hash -> later(() -> poll(password, hash)));
        });
    }

    private void later(Runnable task) {
        clock.after(POLL_MS, () -> {
            try {
                if (!ready.isDone()) {
                    task.run();
                }
            } catch (RuntimeException failure) {
                ready.completeExceptionally(failure);
            }
        });
    }

    /// Empty if clients have used a new cluster.
    private Optional<InitialAuthStep> dueStep() {
        ReadView view = context.view().get();
        boolean used = AuthBaseline.hasHadData(view)
                || !context.cluster().membership().learners().isEmpty();
        return restored.or(() -> used ? Optional.empty() : Optional.of(AuthBaseline.NEW))
                .flatMap(baseline -> InitialAuthStep.next(view.users(), baseline));
    }

    private void poll(String password, String hash) {
        long term = leadingTerm.getAsLong(); // first, so that the state has all earlier terms
        Optional<InitialAuthStep> step = dueStep();
        if (step.isEmpty()) {
            warnIfOtherPassword(password);
            finish();
            return;
        }
        String obstacle = term == 0
                ? "only the leader turns it on" : propose(new Attempt(term, step.get()), hash);
        if (++pollCount % POLLS_PER_WARNING == 0) {
            LOG.warn("serving no clients until authentication is on", "reason", obstacle,
                    "next-step", "start all members with --root-password-file, or add root and"
                            + " run `auth enable` at a member without it");
        }
        later(() -> poll(password, hash));
    }

    /// @return what the step waits for
    private String propose(Attempt attempt, String hash) {
        try {
            if (!attempt.equals(proposed.get())) {
                proposed.set(attempt);
                proposerFor(attempt.step()).proposeAsLeader(attempt.term(), Runnable::run,
                        attempt.step().command(hash), repeatIfNotAppended(attempt));
            }
            return "an entry is not committed yet";
        } catch (KvException refusal) {
            proposed.set(null);
            return refusal.getMessage();
        }
    }

    /// etcd 3.4 ignores a password's hash, and the usual check takes a missing member for 3.4. A
    /// quorum must serve without that member, so here only the founders that have been seen count.
    private Proposer proposerFor(InitialAuthStep step) {
        if (step != InitialAuthStep.ADD_USER || survey.oldestVersion().isPresent()) {
            return context.proposer();
        }
        survey.possibleEtcd34().ifPresent(founder -> {
            throw new KvException(StatusCode.FAILED_PRECONDITION, "the founder at "
                    + founder.peerUrls() + " has reported no version or etcd 3.4, which would give"
                    + " root an empty password; start that founder with kvd");
        });
        LOG.warn("adding root although some founders have not reported their version",
                "next-step", "start the missing founders with kvd; etcd 3.4 would give root an"
                        + " empty password");
        return context.proposer().withoutCheck();
    }

    /// After any other error the entry is in the leader's log, or the term is over.
    private PendingProposal.Waiter repeatIfNotAppended(Attempt attempt) {
        return new PendingProposal.Waiter() {
            @Override
            public void applied(Object result) {
                // the next poll sees it
            }

            @Override
            public void refused(KvException refusal) {
                if (refusal.status() == StatusCode.DEADLINE_EXCEEDED
                        || refusal.code().filter(ErrorCode.TOO_MANY_REQUESTS::equals).isPresent()) {
                    proposed.compareAndSet(attempt, null);
                }
            }
        };
    }

    private void warnIfOtherPassword(String password) {
        context.view().get().users().account(Account.ROOT).ifPresent(root ->
                passwords.check(ByteString.copyFromUtf8(password), root.passwordHash(), same -> {
                    if (!same) {
                        LOG.warn("root's password is not that of --root-password-file",
                                "next-step", "log in with the password of another founder");
                    }
                }));
    }

    private void finish() {
        if (!context.view().get().users().enabled()) {
            LOG.warn("authentication is off although --root-password-file is set",
                    "reason", "the flag changes only a new cluster, or a restored one without"
                            + " users at its first start",
                    "next-step", "run `kvsh user add root` and `kvsh auth enable`, or remove the"
                            + " flag");
        }
        ready.complete(null);
    }
}
