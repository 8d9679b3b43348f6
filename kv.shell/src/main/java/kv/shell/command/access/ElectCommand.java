package kv.shell.command.access;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.pb.v3electionpb.LeaderRequest;
import kv.api.pb.v3electionpb.LeaderResponse;
import kv.api.service.ElectionService;
import kv.client.call.AwaitedStream;
import kv.shell.line.TypedBytes;
import kv.shell.render.Format;
import kv.shell.session.CommandFailure;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import kv.shell.session.OutageRetry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `elect NAME PROPOSAL`, which takes part in an election; `elect -l NAME` prints its
/// leaders.
@Command(name = "elect", description = "Takes part in an election, or prints its leaders.")
public final class ElectCommand implements Callable<Integer> {

    private static final int TTL = 60;
    private static final String EXPIRED = "elect: session expired";

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "NAME [PROPOSAL]")
    private List<String> arguments = List.of();

    @Option(names = {"-l", "--listen"}, description = "print the leaders")
    private boolean listen;

    /// @param kvsh the shared flags, connection and streams
    public ElectCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        int count = arguments == null ? 0 : arguments.size();
        if (count != 1 && count != 2) {
            throw Invocation.badArguments("elect takes one election name argument and an optional"
                    + " proposal argument");
        }
        if (count == 1 && !listen) {
            throw Invocation.badArguments("no proposal argument but -l not set");
        }
        if (count == 2 && listen) {
            throw Invocation.badArguments("proposal given but -l is set");
        }
        ByteString name = TypedBytes.of(arguments.getFirst());
        Connection connection = kvsh.connection();
        try (LeaseSession lease = new LeaseSession(connection, TTL)) {
            if (listen) {
                follow(connection, name, lease);
            } else {
                lead(connection, name, lease);
            }
        }
        return 0;
    }

    private void lead(Connection connection, ByteString name, LeaseSession lease) {
        var queue = new LockQueue(connection, name, lease.id());
        queue.awaitOwnership(TypedBytes.of(arguments.getLast()), EXPIRED);
        RangeResponse held = queue.read();
        if (held.getKvsCount() == 0) {
            throw new CommandFailure(ExitCode.ERROR, EXPIRED);
        }
        lease.hold(queue, EXPIRED);
        kvsh.format().range(held);
        kvsh.out().flush();
        lease.holdUntilInterrupt(EXPIRED);
    }

    private void follow(Connection connection, ByteString name, LeaseSession lease) {
        Format format = kvsh.format();
        AtomicReference<KeyValue> last = new AtomicReference<>();
        Consumer<LeaderResponse> printer = leader -> {
            // Each new stream begins with the current leader.
            if (!leader.getKv().equals(last.getAndSet(leader.getKv()))) {
                format.range(RangeResponse.newBuilder()
                        .setHeader(leader.getHeader()).addKvs(leader.getKv()).build());
                kvsh.out().flush();
            }
        };
        try {
            OutageRetry.retry(connection, () -> {
                AwaitedStream<LeaderResponse> leaders = new AwaitedStream<>(printer);
                connection.service(ElectionService.class).observe(connection.open(),
                        LeaderRequest.newBuilder().setName(name).build(), leaders);
                leaders.await();
                return null;
            });
        } catch (KvException refusal) {
            if (refusal.status() != StatusCode.CANCELED) {
                throw refusal;
            }
        }
        if (!lease.interrupted()) {
            throw new CommandFailure(ExitCode.ERROR, "elect: observer lost");
        }
    }
}
