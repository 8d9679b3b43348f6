package kv.integration.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MemberUpdateRequest;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.harness.Await;
import kv.harness.ProcessCluster;
import kv.harness.ServerProgram;

/// The members of a drill, and what an operator does with them. Each operation waits until it has
/// taken effect, and fails as soon as a member exits that should be running.
final class DrilledCluster implements AutoCloseable {

    private static final Duration AWAIT_TIMEOUT = Duration.ofSeconds(150);
    private static final long MIN_BACKOFF_MS = 20;
    private static final long MAX_BACKOFF_MS = 1000;
    private static final List<String> FLAGS =
            List.of("--election-timeout=700", "--bcrypt-cost=4", "--strict-reconfig-check=false");

    final DrillClient client = new DrillClient();
    final DrillJournal journal;

    private final Path directory;
    private final boolean shortLogs;
    private final List<DrilledMember> members = new CopyOnWriteArrayList<>();
    private final ProcessCluster processes;
    private Consumer<kv.harness.ProcessMember> memberSetup = _ -> { };

    /// @param shortLogs whether members keep so few log entries that a lagging member needs a
    ///     snapshot
    DrilledCluster(Path directory, boolean shortLogs) {
        this.directory = directory;
        this.shortLogs = shortLogs;
        this.journal = new DrillJournal(directory);
        this.processes = new ProcessCluster(directory, FLAGS);
    }

    List<DrilledMember> members() {
        return List.copyOf(members);
    }

    List<DrilledMember> members(Predicate<DrilledMember> condition) {
        return members.stream().filter(condition).toList();
    }

    /// The running members that have a vote.
    List<DrilledMember> voters() {
        return members(node -> node.started && !node.learner);
    }

    /// The running members that serve all requests: the voters and the replicas.
    List<DrilledMember> servingMembers() {
        return members(node -> node.started && node.servesAllRequests());
    }

    /// Sets an action that configures each member that is created from now on.
    void setMemberSetup(Consumer<kv.harness.ProcessMember> preparation) {
        memberSetup = preparation;
    }

    /// Creates a member that is going to add itself, without starting it.
    DrilledMember createJoiner(ServerProgram program) throws IOException {
        DrilledMember node = create(program);
        node.learner = true;
        members.add(node);
        return node;
    }

    /// Founds a cluster with one member for each program, in place of the present members.
    ///
    /// @param snapshot the data of the new cluster, if it has any
    void bootstrap(List<ServerProgram> programs, Optional<Path> snapshot) throws IOException {
        for (DrilledMember node : members) {
            kill(node);
            forget(node);
        }
        client.forgetTokens();
        for (ServerProgram program : programs) {
            members.add(create(program));
        }
        journal.logStep("  found a cluster of " + members);
        for (DrilledMember node : snapshot.isPresent() ? members : List.<DrilledMember>of()) {
            node.process.restore(snapshot.get());
        }
        for (DrilledMember node : members) {
            launch(node, List.of());
        }
        awaitServing();
        for (DrilledMember node : members) {
            node.id = callUntilAnswered("the id of " + node,
                    () -> status(node).getHeader().getMemberId());
        }
    }

    /// Saves a snapshot of a member.
    Path saveSnapshot(DrilledMember node) throws IOException {
        journal.logStep("  save a snapshot of " + node);
        Path file = directory.resolve(node.name() + ".db");
        await("a snapshot is saved", () -> {
            client.saveSnapshot(node, file);
            return true;
        });
        return file;
    }

    /// Adds a member through another one, without starting it.
    DrilledMember add(ServerProgram program, boolean learner, DrilledMember at) throws IOException {
        DrilledMember node = create(program);
        node.learner = learner;
        journal.logStep("  add " + node + " at " + at);
        sendUntilAnswered(at, MemberAddRequest.newBuilder()
                .addPeerURLs(node.process.peerUrl().toString()).setIsLearner(learner).build(),
                "Peer URLs already exists");
        awaitPeerUrl(node);
        members.add(node);
        return node;
    }

    void promote(DrilledMember learner, DrilledMember at) throws IOException {
        journal.logStep("  promote " + learner + " at " + at);
        await(learner + " is promoted", () -> {
            DrilledMember leader = leader();
            boolean refused = client.authEnabled()
                    && EtcdFault.FORWARDED_PROMOTION_REFUSED.affects(leader.program);
            try {
                sendUntilAnswered(refused ? leader : at,
                        MemberPromoteRequest.newBuilder().setID(learner.id).build(),
                        "can only promote a learner member$");
                return true;
            } catch (StatusRuntimeException behind) {
                if (behind.getMessage().matches("(?s).*(in sync with leader|not leader).*")) {
                    return false;
                }
                throw behind;
            }
        });
        learner.learner = false;
        await(learner + " knows that it votes", () -> !status(learner).getIsLearner());
    }

    /// Gives a member another peer URL, on which it listens from its next start on.
    void updatePeerUrl(DrilledMember node, DrilledMember at) throws IOException {
        journal.logStep("  update the peer URL of " + node + " at " + at);
        node.process.changePeerUrl();
        node.updatedAsLearner |= node.learner;
        sendUntilAnswered(at, MemberUpdateRequest.newBuilder().setID(node.id)
                .addPeerURLs(node.process.peerUrl().toString()).build(),
                "Peer URLs already exists");
        awaitPeerUrl(node);
    }

    void remove(DrilledMember node, DrilledMember at) throws IOException {
        journal.logStep("  remove " + node + " at " + at);
        forget(node);
        sendUntilAnswered(at, MemberRemoveRequest.newBuilder().setID(node.id).build(),
                "member not found");
        for (DrilledMember voter : voters()) {
            await(voter + " knows about the removal", () ->
                    listMembers(voter).stream().noneMatch(listed -> listed.getID() == node.id));
        }
        kill(node);
    }

    void moveLeader(DrilledMember target) throws IOException {
        journal.logStep("  let " + target + " lead");
        await(target + " leads", () -> {
            DrilledMember leader = leader();
            if (leader != target) {
                sendUntilAnswered(leader,
                        MoveLeaderRequest.newBuilder().setTargetID(target.id).build(),
                        "not leader");
            }
            return leader == target;
        });
    }

    /// Converts the data directory of a stopped kvd member for an etcd, in place or through a
    /// second directory.
    void migrate(DrilledMember node, ServerProgram etcd, boolean inPlace) throws IOException {
        journal.logStep("  migrate " + node + " to " + etcd + (inPlace ? " in place" : ""));
        node.process.migrateTo(etcd, inPlace);
        node.become(etcd);
    }

    /// Starts a member without waiting for it.
    void start(DrilledMember node) throws IOException {
        journal.logStep("  start " + node);
        launch(node, List.of(ProcessCluster.JOINING_FLAG));
    }

    /// Starts a kvd, and returns whether it refuses to run. The log of a refusal must contain
    /// `wayOut`, the remedy.
    boolean refusesToStart(DrilledMember node, String wayOut) throws IOException {
        start(node);
        node.started = false;
        await(node + " serves or ends", () -> !node.process.isRunning() || node.isResponding());
        node.started = node.process.isRunning();
        if (!node.started) {
            assertEquals(1, node.process.process().awaitExit(), "the exit code of " + node);
            assertTrue(node.process.log().contains(wayOut), node + " must name " + wayOut);
        }
        return !node.started;
    }

    /// Stops a member with SIGTERM or SIGKILL.
    void stop(DrilledMember node, boolean kill) throws IOException {
        journal.logStep((kill ? "  kill " : "  stop ") + node);
        requireAlive();
        if (kill) {
            kill(node);
        } else {
            node.started = false;
            node.process.stop();
        }
    }

    /// Waits until all running members follow a leader, and the voters serve linearizable reads.
    void awaitServing() throws IOException {
        for (DrilledMember node : voters()) {
            callUntilAnswered(node + " serves", () -> client.call(node, RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k")).build(), Empty.getDefaultInstance()));
        }
        for (DrilledMember node : members(node -> node.started && node.learner)) {
            await(node + " follows", () -> {
                long committed = status(leader()).getRaftIndex();
                client.renewToken(voters().getFirst());
                return hasApplied(node, committed);
            });
        }
    }

    private boolean hasApplied(DrilledMember learner, long index) {
        try {
            return status(learner).getRaftAppliedIndex() >= index;
        } catch (StatusRuntimeException failure) {
            // A snapshot has skipped the log entry that created the token, and a learner serves no
            // login.
            if (failure.getMessage().contains("not supported for learner")) {
                return false;
            }
            throw failure;
        }
    }

    DrilledMember leader() throws IOException {
        List<DrilledMember> leaders = new ArrayList<>();
        await("a member leads", () -> leaders.addAll(
                voters().stream().filter(node -> status(node).getLeader() == node.id).toList()));
        return leaders.getFirst();
    }

    /// Sends a request as root until it is answered.
    ///
    /// @param done a pattern for the refusal of a request that has already taken effect
    void sendUntilAnswered(DrilledMember at, Message request, String done) throws IOException {
        await(at + " answers " + request.getDescriptorForType().getName(), () -> {
            try {
                client.send(at, request);
            } catch (StatusRuntimeException refusal) {
                if (!Pattern.compile(done).matcher(refusal.getMessage()).find()) {
                    throw refusal;
                }
            }
            return true;
        });
    }

    /// Repeats a call until it is answered.
    <T> T callUntilAnswered(String what, Supplier<T> call) throws IOException {
        List<T> answer = new ArrayList<>();
        await(what, () -> answer.add(call.get()));
        return answer.getFirst();
    }

    /// Waits for a condition, and ignores calls that fail with an undecided result meanwhile.
    void await(String what, Await.PolledCondition condition) throws IOException {
        long deadline = System.nanoTime() + AWAIT_TIMEOUT.toNanos();
        StatusRuntimeException last = null;
        for (int turn = 0; System.nanoTime() - deadline < 0; turn++) {
            requireAlive();
            try {
                if (condition.isMet()) {
                    return;
                }
            } catch (StatusRuntimeException failure) {
                if (!DrillClient.isUndecided(failure)) {
                    throw failure;
                }
                last = failure;
            }
            backOff(turn);
        }
        throw new AssertionError("timed out waiting until " + what, last);
    }

    /// Sleeps longer with each attempt, so that on a busy machine the members get the processors.
    static void backOff(int turn) {
        Await.pause(Math.min(MAX_BACKOFF_MS, MIN_BACKOFF_MS * (turn + 1)));
    }

    void requireAlive() {
        for (DrilledMember node : members) {
            if (node.started && !node.process.isRunning()) {
                throw new AssertionError(node + " has ended");
            }
        }
    }

    /// The member list as one member reports it.
    List<Member> listMembers(DrilledMember at) {
        return client.call(at, MemberListRequest.getDefaultInstance(),
                MemberListResponse.getDefaultInstance()).getMembersList();
    }

    /// The last lines that each member has logged.
    String logs() {
        return members + "\n" + processes.logs();
    }

    private StatusResponse status(DrilledMember node) {
        return client.call(node, StatusRequest.getDefaultInstance(),
                StatusResponse.getDefaultInstance());
    }

    /// Waits until all voters list a member with its peer URL, and notes its id.
    private void awaitPeerUrl(DrilledMember node) throws IOException {
        String url = node.process.peerUrl().toString();
        for (DrilledMember voter : voters()) {
            await(voter + " knows the URL of " + node, () -> {
                var found = listMembers(voter).stream()
                        .filter(listed -> listed.getPeerURLsList().contains(url)).findFirst();
                found.ifPresent(listed -> node.id = listed.getID());
                return found.isPresent();
            });
        }
    }

    private DrilledMember create(ServerProgram program) throws IOException {
        var node = new DrilledMember(processes.add(program), program);
        memberSetup.accept(node.process);
        return node;
    }

    private void forget(DrilledMember node) {
        members.remove(node);
        processes.remove(node.process);
    }

    /// Starts a member with these flags, without waiting for it.
    void launch(DrilledMember node, List<String> flags) throws IOException {
        node.process.launch(flags, shortLogs ? node.program.shortLogFlags() : List.of());
        node.started = true;
    }

    private void kill(DrilledMember node) {
        if (node.started) {
            node.started = false;
            node.process.kill();
        }
    }

    @Override
    public void close() {
        processes.close();
    }
}
