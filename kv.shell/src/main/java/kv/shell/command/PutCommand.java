package kv.shell.command;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.shell.command.txn.TxnText;
import kv.shell.flags.LeaseTime;
import kv.shell.line.TypedBytes;
import kv.shell.session.CommandFailure;
import kv.shell.session.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `put KEY [VALUE]`, which sets a key. Without VALUE it is read from standard input.
@Command(name = "put", description = "Sets a key. Without VALUE, reads it from standard input.")
final class PutCommand implements Callable<Integer> {

    private static final String ARGUMENTS =
            "put command needs 1 argument and input from stdin or 2 arguments";

    private final Kvsh kvsh;

    @Parameters(arity = "0..*", paramLabel = "KEY VALUE")
    private List<String> arguments = List.of();

    @Option(names = "--lease", paramLabel = "LEASE", defaultValue = "0",
            description = "attach the key to this lease (hexadecimal)")
    private String lease = "0";

    @Option(names = "--ttl", paramLabel = "TTL", converter = LeaseTime.class,
            description = "attach the key to a new lease of this time: seconds, or such as 5m")
    private Long ttlSeconds;

    @Option(names = "--prev-kv", description = "print the previous value")
    private boolean prevKv;

    @Option(names = "--ignore-value", description = "keep the current value")
    private boolean ignoreValue;

    @Option(names = "--ignore-lease", description = "keep the current lease")
    private boolean ignoreLease;

    PutCommand(Kvsh kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        PutRequest request = request();
        kvsh.checkSize(request);
        kvsh.format().put(ttlSeconds == null ? put(request) : putWithNewLease(request));
        return 0;
    }

    private PutResponse put(PutRequest request) {
        return kvsh.connection().call(KvService.class,
                (service, call, reply) -> service.put(call, request, reply));
    }

    /// If the put fails, the lease is left to expire: the put may have been made, and a revocation
    /// would then delete the key.
    private PutResponse putWithNewLease(PutRequest request) {
        if (request.getLease() != 0 || ignoreLease) {
            throw Kvsh.badArguments("--ttl grants a new lease: omit --lease and --ignore-lease");
        }
        if (ttlSeconds <= 0) {
            throw Kvsh.badArguments("--ttl must be above 0: omit it for a key that stays");
        }
        LeaseGrantRequest grant = LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build();
        LeaseGrantResponse granted = kvsh.connection().call(LeaseService.class,
                (service, call, reply) -> service.leaseGrant(call, grant, reply));
        return put(request.toBuilder().setLease(granted.getID()).build());
    }

    /// Builds the request for an operation of a transaction.
    PutRequest txnRequest() {
        if (ttlSeconds != null) {
            throw TxnText.invalid("a transaction cannot grant a lease: use lease grant, and --lease"
                    + " in place of --ttl");
        }
        return request();
    }

    private PutRequest request() {
        if (arguments.isEmpty()) {
            throw Kvsh.badArguments(ARGUMENTS);
        }
        if (arguments.size() > 2 && kvsh.streams().source() != Kvsh.Source.COMMAND_LINE) {
            // etcdctl ignores additional arguments, and would store only the first word of the
            // value.
            throw Kvsh.badArguments(
                    "put takes a key and a value: put quotes around text with blanks");
        }
        if (arguments.size() > 2 && (kvsh.onTerminal() || arguments.get(1).matches("[\\[{].*"))) {
            kvsh.err().println("Warning: put stores only the first word of the value: put quotes"
                    + " around text with blanks");
        }
        if (ignoreValue && arguments.size() > 1) {
            throw Kvsh.badArguments("put command needs only 1 argument when 'ignore-value' is set");
        }
        return PutRequest.newBuilder()
                .setKey(TypedBytes.of(kvsh.place().key(arguments.getFirst())))
                .setValue(ignoreValue ? ByteString.EMPTY : value())
                .setLease(LeaseIds.parse(lease, "bad lease ID"))
                .setPrevKv(prevKv)
                .setIgnoreValue(ignoreValue)
                .setIgnoreLease(ignoreLease)
                .build();
    }

    private ByteString value() {
        if (arguments.size() > 1) {
            return TypedBytes.of(arguments.get(1));
        }
        try {
            ByteString input = kvsh.streams().input().rest().orElseThrow(
                    () -> Kvsh.badArguments("put needs a key and a value, or KEY < FILE"));
            if (input.isEmpty()) {
                throw Kvsh.badArguments(ARGUMENTS);
            }
            return input;
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.ERROR, "cannot read the value: " + e.getMessage());
        }
    }
}
