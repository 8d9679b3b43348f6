package kv.plugin.api.v2.store;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import kv.api.service.Services;
import kv.plugin.api.v2.command.Command;
import kv.plugin.api.v2.command.GetNode;
import kv.plugin.api.v2.json.EventJson;
import kv.plugin.api.v2.member.MemberAccess;
import kv.plugin.api.v2.tree.Draft;
import kv.plugin.api.v2.tree.Event.Action;
import kv.plugin.api.v2.tree.Tree;
import kv.plugin.api.v2.tree.V2Failure;

/// The keys of the v2 API on one member: executes commands, serves reads and passes events to
/// watchers. Any thread may call it; the work is done on a separate thread, `kvd-v2`.
public final class KeySpace implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(KeySpace.class.getName());
    private static final long TICK_MS = 500;
    private static final long TIMEOUT_NS = 7_000_000_000L;

    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1,
            Thread.ofPlatform().daemon().name("kvd-v2").factory());
    private final LongSupplier nowNs;
    private final MemberAccess member;
    private final Replica replica;
    private final Writer writer;
    private final Expiry expiry;
    private final WatcherHub watchers = new WatcherHub();
    private final Statistics statistics = new Statistics();

    /// Informs the other parts when this member's copy of the tree has changed.
    private final Replica.Listener changes = new Replica.Listener() {
        @Override
        public void loaded(Tree tree) {
            watchers.restart(tree.index());
            writer.proceed();
        }

        @Override
        public void changed(StoredValues.LogValue log, List<String> removed) {
            log.events().forEach(event -> {
                statistics.success(event.action());
                watchers.publish(event, removed);
            });
            writer.proceed();
        }

        @Override
        public void paused() {
            later(replica::follow);
        }
    };

    /// @param services the member's services
    /// @param clock the clock that determines when nodes expire
    public KeySpace(Services services, InstantSource clock) {
        nowNs = () -> EventJson.ns(clock.instant());
        member = new MemberAccess(services, this::onThread);
        var values = new StoredValues();
        replica = new Replica(member, values, changes);
        writer = new Writer(replica, member, values, nowNs);
        expiry = new Expiry(replica, member, writer, nowNs);
        onThread(replica::follow);
        thread.scheduleWithFixedDelay(
                () -> guarded(this::tick), TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
    }

    private void onThread(Runnable task) {
        try {
            thread.execute(() -> guarded(task));
        } catch (RejectedExecutionException e) {
            // Nothing to do, because the member is stopping.
        }
    }

    /// Runs a task and logs its exceptions. Otherwise the executor would hide an exception and
    /// never run a periodic task again.
    private static void guarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.log(System.Logger.Level.ERROR, "a task of the v2 API failed", e);
        }
    }

    private void tick() {
        writer.proceed();
        expiry.check();
        watchers.removeDenied();
    }

    private void later(Runnable task) {
        try {
            thread.schedule(() -> guarded(task), TICK_MS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            // Nothing to do, because the member is stopping.
        }
    }

    /// The current time in nanoseconds since 1970.
    public long nowNs() {
        return nowNs.getAsLong();
    }

    /// Runs a command on the newest state of the cluster and commits its changes.
    ///
    /// @param kind the kind of command that is counted if it fails or only reads
    public void run(Command command, Action kind, Caller caller) {
        writer.add(command, counting(kind, caller), TIMEOUT_NS);
    }

    /// Executes a command that only reads, on the state of this member, which may be slightly
    /// outdated. It may also be newer than the check of the caller, which is therefore repeated.
    /// A file is read on the calling thread, because handing over costs more than the read.
    public void read(GetNode command, Caller caller) {
        Optional<Result> file = replica.tree().flatMap(tree -> readFile(tree, command));
        if (file.isPresent() && caller.allowed()) {
            counting(Action.GET, caller).done(file.get());
            return;
        }
        onThread(() -> replica.tree().filter(_ -> caller.allowed()).ifPresentOrElse(
                tree -> readNow(tree, command, counting(Action.GET, caller)),
                () -> run(command, Action.GET, caller)));
    }

    private Optional<Result> readFile(Tree tree, GetNode command) {
        long index = tree.index();
        return command.readFile(tree, index, nowNs()).map(event -> new Result(event, index));
    }

    private void readNow(Tree tree, Command command, Caller caller) {
        Result result;
        try {
            result = new Result(command.run(new Draft(tree, nowNs())), tree.index());
        } catch (V2Failure failure) {
            caller.refused(failure);
            return;
        }
        caller.done(result);
    }

    private Caller counting(Action kind, Caller caller) {
        return new Caller() {
            @Override
            public boolean allowed() {
                return caller.allowed();
            }

            @Override
            public boolean gone() {
                return caller.gone();
            }

            @Override
            public void done(Result result) {
                if (kind == Action.GET) {
                    statistics.success(kind); // the others are counted when they are applied
                }
                caller.done(result);
            }

            @Override
            public void refused(V2Failure failure) {
                statistics.failure(kind);
                caller.refused(failure);
            }
        };
    }

    /// Adds a client that waits for events.
    ///
    /// @param refused receives the error if events that the client requests are no longer available
    public void watch(Watcher watcher, Consumer<V2Failure> refused) {
        onThread(() -> replica.tree().ifPresentOrElse(tree -> {
            try {
                watchers.add(watcher, tree.index());
            } catch (V2Failure failure) {
                refused.accept(failure);
            }
        }, () -> later(() -> watch(watcher, refused))));
    }

    /// Ends the wait of a client.
    public void unwatch(Watcher watcher) {
        onThread(() -> watchers.remove(watcher));
    }

    /// The access to the member's services, whose responses are delivered on `kvd-v2`.
    public MemberAccess member() {
        return member;
    }

    /// Passes the counters of operations to `done`, as JSON.
    public void statistics(Consumer<String> done) {
        onThread(() -> done.accept(statistics.json(watchers.size())));
    }

    /// Stops the thread. Waiting clients receive no more events.
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
