package kv.shell.command.bulk;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.Event.EventType;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.KvService;
import kv.client.keys.KeyPrefix;
import kv.client.keys.KeyRange;
import kv.client.keys.PagedRange;
import kv.client.leases.LockKeys;
import kv.shell.line.TypedBytes;
import kv.shell.report.KeyText;
import kv.shell.session.CommandFailure;
import kv.shell.session.ConnectedKeys;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import kv.shell.session.Interrupt;
import kv.shell.session.WatchSession;

/// Copies keys to another cluster, and then their changes until the user presses Ctrl-C. The watch
/// only enqueues changes; a single thread writes them to the other cluster, in order.
///
/// The copies have no leases, so the key of a [lock][LockKeys] would block that lock for good.
final class Mirror {

    private static final long REPORT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int MAX_NAMED_LOCKS = 1_000;

    private final Connection source;
    private final Connection copy;
    private final Keys keys;
    private final int maxOperations;
    private final LongConsumer reporter;
    /// Tasks for the thread that writes to the other cluster: first the changes that the watch has
    /// received, and finally the end of the watch.
    private final BlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();
    private final Consumer<String> warnings;
    private final Set<ByteString> namedLocks = new HashSet<>();
    private boolean ended;
    private long written;
    private long nextReportNs = System.nanoTime() + REPORT_NS;

    /// The keys to copy.
    ///
    /// @param prefix prefix of the keys in this cluster
    /// @param prefixThere replaces `prefix` in the other cluster
    record Keys(String prefix, String prefixThere) {

        private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

        ByteString first() {
            return prefix.isEmpty() ? ZERO : TypedBytes.of(prefix);
        }

        ByteString end() {
            return prefix.isEmpty() ? ZERO : KeyPrefix.end(TypedBytes.of(prefix));
        }

        ByteString there(ByteString key) {
            return TypedBytes.of(prefixThere)
                    .concat(key.substring(TypedBytes.of(prefix).size()));
        }
    }

    /// @param maxOperations maximum number of changes in one transaction
    /// @param reporter receives the number of written keys every 30 seconds
    /// @param warnings receives a sentence for each lock whose keys are left out
    Mirror(Connection source, Connection copy, Keys keys, int maxOperations,
            LongConsumer reporter, Consumer<String> warnings) {
        this.warnings = warnings;
        this.source = source;
        this.copy = copy;
        this.keys = keys;
        this.maxOperations = maxOperations;
        this.reporter = reporter;
    }

    /// Copies until the user presses Ctrl-C.
    ///
    /// @param revision the first revision whose changes are copied. With 0 or 1, all keys are
    ///     copied first
    void run(long revision) {
        try (Interrupt interrupt = new Interrupt(source, source::cancel)) {
            try {
                follow(revision > 1 ? revision : copyAll(interrupt) + 1, interrupt);
            } catch (KvException | CommandFailure canceled) {
                if (!interrupt.pressed()) {
                    throw canceled;
                }
            }
        }
    }

    /// Copies all current keys.
    ///
    /// @return the revision at which the keys were read
    private long copyAll(Interrupt interrupt) {
        PagedRange range = new PagedRange(
                ConnectedKeys.of(source, interrupt), new KeyRange(keys.first(), keys.end()), 0);
        while (!interrupt.pressed() && range.hasNext()) {
            KeyValue pair = range.next();
            if (!skipsLock(pair)) {
                write(put(pair));
            }
        }
        return range.revision();
    }

    /// Names each lock only once, because a busy one gets new keys all the time.
    private boolean skipsLock(KeyValue pair) {
        Optional<ByteString> lock = LockKeys.nameOf(pair.getKey(), pair.getLease());
        if (lock.isPresent() && namedLocks.size() < MAX_NAMED_LOCKS && namedLocks.add(lock.get())) {
            warnings.accept(KeyText.of(pair.getKey()) + " is not copied, nor are other keys of that"
                    + " lock or election." + (namedLocks.size() == 1 ? " " + LockKeys.EXPLANATION
                    : namedLocks.size() == MAX_NAMED_LOCKS ? " Further ones are not named." : ""));
        }
        return lock.isPresent();
    }

    private PutRequest put(KeyValue pair) {
        return PutRequest.newBuilder()
                .setKey(keys.there(pair.getKey())).setValue(pair.getValue()).build();
    }

    private void write(PutRequest request) {
        copy.<KvService, PutResponse>call(KvService.class,
                (service, call, reply) -> service.put(call, request, reply));
        count(1);
    }

    private void count(int more) {
        written += more;
        if (System.nanoTime() - nextReportNs >= 0) {
            report();
        }
    }

    private void report() {
        reporter.accept(written);
        nextReportNs = System.nanoTime() + REPORT_NS;
    }

    private void follow(long revision, Interrupt interrupt) {
        if (interrupt.pressed()) {
            return;
        }
        try (WatchSession session = new WatchSession(source, new Changes())) {
            session.watch(WatchCreateRequest.newBuilder().setKey(keys.first())
                    .setRangeEnd(keys.end()).setStartRevision(revision).build());
            Thread.startVirtualThread(() -> awaitEnd(session));
            while (!ended) {
                Runnable step = steps.poll(
                        nextReportNs - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (step == null) {
                    report();
                } else {
                    step.run();
                }
            }
        } catch (InterruptedException e) {
            throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted");
        }
    }

    private void awaitEnd(WatchSession session) {
        try {
            session.await();
            steps.add(() -> ended = true);
        } catch (KvException | CommandFailure failure) {
            steps.add(() -> {
                throw failure;
            });
        }
    }

    /// Receives changes on the connection's thread.
    private final class Changes implements WatchSession.Listener {

        @Override
        public void events(WatchResponse answer) {
            steps.add(() -> write(answer.getEventsList()));
        }

        @Override
        public void progress(WatchResponse answer) {
            // A progress notification contains no changes.
        }

        @Override
        public void canceled(WatchResponse answer) {
            throw answer.getCompactRevision() > 0 ? new KvException(ErrorCode.COMPACTED)
                    : new CommandFailure(ExitCode.ERROR, answer.getCancelReason());
        }
    }

    /// Writes the changes of each revision in one transaction, as in the source, unless there are
    /// too many.
    private void write(List<Event> events) {
        List<RequestOp> operations = new ArrayList<>();
        long revision = 0;
        for (Event event : events) {
            long next = event.getKv().getModRevision();
            if (next != revision || operations.size() == maxOperations) {
                commit(operations);
                operations.clear();
            }
            revision = next;
            if (!skipsLock(event.getKv())) {
                operations.add(operation(event));
            }
        }
        commit(operations);
    }

    private RequestOp operation(Event event) {
        return event.getType() == EventType.DELETE
                ? RequestOp.newBuilder().setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(keys.there(event.getKv().getKey()))).build()
                : RequestOp.newBuilder().setRequestPut(put(event.getKv())).build();
    }

    private void commit(List<RequestOp> operations) {
        if (operations.isEmpty()) {
            return;
        }
        TxnRequest request = TxnRequest.newBuilder().addAllSuccess(operations).build();
        copy.<KvService, TxnResponse>call(KvService.class,
                (service, call, reply) -> service.txn(call, request, reply));
        count(operations.size());
    }
}
