package kv.shell.command;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.service.KvService;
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
        kvsh.format().put(kvsh.connection().call(KvService.class,
                (service, call, reply) -> service.put(call, request, reply)));
        return 0;
    }

    /// Builds the request from arguments and flags.
    PutRequest request() {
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
