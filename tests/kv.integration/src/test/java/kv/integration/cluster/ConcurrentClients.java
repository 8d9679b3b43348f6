package kv.integration.cluster;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import kv.harness.Await;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.integration.wire.Changes;
import kv.integration.wire.History;
import kv.integration.wire.History.Change;
import kv.integration.wire.ObservedEvents;
import kv.integration.wire.RecordingClient;

/// Runs concurrent clients and watchers on a cluster. A client uses one member until a request
/// fails, and then the next. A watcher changes members from time to time. At the end, all responses
/// and events are checked.
final class ConcurrentClients implements AutoCloseable {

    private static final int CLIENTS = 6;
    private static final int PATIENCE_S = 3;

    private final History history = new History();
    private final AtomicInteger answers = new AtomicInteger();
    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private final List<RpcClient> members;
    private final List<ObservedEvents> watchers;
    private final SplittableRandom random;
    private volatile boolean over;

    ConcurrentClients(List<ProcessMember> members, SplittableRandom random) {
        this.members = members.stream()
                .map(member -> new RpcClient(member.clientUrl(), PATIENCE_S)).toList();
        this.watchers = members.stream().map(member -> new ObservedEvents()).toList();
        this.random = random;
    }

    void begin() throws IOException {
        for (int i = 0; i < CLIENTS; i++) {
            RecordingClient client =
                    new RecordingClient(history, random.split(), answers::incrementAndGet);
            int first = i;
            clients.execute(() -> askUntilOver(client, first));
        }
        watchOn(0);
    }

    private void askUntilOver(RecordingClient client, int first) {
        for (int at = first; !over;) {
            RpcClient member = members.get(at % members.size());
            try {
                client.step(member);
            } catch (StatusRuntimeException refused) {
                member.connectNow();
                Await.pause(1);
                at++;
            }
        }
    }

    /// Reconnects each watcher to another member, `later` places further in the list.
    void watchOn(int later) throws IOException {
        for (int i = 0; i < watchers.size(); i++) {
            watchers.get(i).goOn(members.get((i + later) % members.size()));
        }
    }

    /// Waits until clients have received this many more responses.
    void awaitAnswers(int more) throws IOException {
        int least = answers.get() + more;
        Await.until("clients have received more responses", () -> answers.get() >= least);
    }

    /// Stops the clients, and compares their responses with the final history that a member
    /// returns. Returns a description of each contradiction.
    List<String> violations(ProcessMember member) throws IOException {
        close();
        List<Change> changes = Changes.of(member.clientUrl());
        for (ObservedEvents watcher : watchers) {
            watcher.awaitEvents(changes.size());
        }
        List<String> contradictions = new ArrayList<>(history.violations(changes));
        watchers.forEach(watcher -> contradictions.addAll(watcher.violations(changes)));
        members.forEach(RpcClient::close);
        return contradictions;
    }

    @Override
    public void close() {
        over = true;
        clients.close();
    }

    @Override
    public String toString() {
        return history.size() + " answers, "
                + watchers.stream().mapToInt(ObservedEvents::size).sum() + " events";
    }
}
