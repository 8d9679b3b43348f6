package kv.shell.command.access;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.Callable;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3electionpb.CampaignResponse;
import kv.api.pb.v3electionpb.LeaderRequest;
import kv.api.pb.v3electionpb.LeaderResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ElectionService;
import kv.api.service.KvService;
import kv.client.call.AwaitedStream;
import kv.shell.line.TypedBytes;
import kv.shell.render.Format;
import kv.shell.session.CommandFailure;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `elect NAME PROPOSAL`, which takes part in an election; `elect -l NAME` prints its
/// leaders.
@Command(name = "elect", description = "Takes part in an election, or prints its leaders.")
public final class ElectCommand implements Callable<Integer> {

    private static final int TTL = 60;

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
        AwaitedReply<CampaignResponse> reply = new AwaitedReply<>();
        connection.service(ElectionService.class).campaign(connection.open(),
                CampaignRequest.newBuilder().setName(name).setLease(lease.id())
                        .setValue(TypedBytes.of(arguments.getLast())).build(), reply);
        ByteString key = reply.await().getLeader().getKey();
        kvsh.format().range(connection.call(KvService.class,
                (service, call, answer) -> service.range(
                        call, RangeRequest.newBuilder().setKey(key).build(), answer)));
        kvsh.out().flush();
        lease.awaitInterrupt("elect: session expired");
    }

    private void follow(Connection connection, ByteString name, LeaseSession lease) {
        Format format = kvsh.format();
        AwaitedStream<LeaderResponse> leaders = new AwaitedStream<>(leader -> {
            format.range(RangeResponse.newBuilder()
                    .setHeader(leader.getHeader()).addKvs(leader.getKv()).build());
            kvsh.out().flush();
        });
        connection.service(ElectionService.class).observe(connection.open(),
                LeaderRequest.newBuilder().setName(name).build(), leaders);
        try {
            leaders.await();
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
