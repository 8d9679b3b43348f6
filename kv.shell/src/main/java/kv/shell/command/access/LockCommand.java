package kv.shell.command.access;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.shell.flags.LeaseTime;
import kv.shell.line.TypedBytes;
import kv.shell.session.CommandFailure;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import kv.shell.session.OutageRetry;
import kv.shell.session.SignalShutdown;
import kv.shell.session.UserProgram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `lock NAME [PROGRAM ARGUMENT...]`, which holds a lock while a program runs, or until
/// Ctrl-C.
@Command(name = "lock", description = {"Holds a lock while PROGRAM runs, or until Ctrl-C.",
    "If the lock is lost, ends PROGRAM and its children, and fails."})
public final class LockCommand implements Callable<Integer> {

    private static final int DEFAULT_TTL = 60;
    private static final String EXPIRED = "session expired";

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "NAME [PROGRAM ARGUMENT...]")
    private List<String> arguments = List.of();

    @Option(names = "--ttl", paramLabel = "TTL", defaultValue = "10", converter = LeaseTime.class,
            description = "time until the lock is released if the shell crashes"
                    + ": seconds, or such as 5m (default: ${DEFAULT-VALUE})")
    private long ttl;

    /// @param kvsh the shared flags, connection and streams
    public LockCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        if (arguments == null || arguments.isEmpty()) {
            throw Invocation.badArguments(
                    "lock takes a lock name argument and an optional command to execute");
        }
        Connection connection = kvsh.connection();
        try (LeaseSession lease = new LeaseSession(connection, ttl > 0 ? ttl : DEFAULT_TTL)) {
            var queue = new LockQueue(connection, TypedBytes.of(arguments.getFirst()), lease.id());
            long revision = queue.awaitOwnership(ByteString.EMPTY, "mutex: session is expired");
            if (arguments.size() > 1) {
                lease.hold(queue, EXPIRED);
                return SignalShutdown.runDelayingExit(() -> run(lease, queue, revision));
            }
            RangeResponse held = queue.read();
            if (held.getKvsCount() == 0) {
                throw new CommandFailure(ExitCode.ERROR, "lock lost on init");
            }
            lease.hold(queue, EXPIRED);
            kvsh.format().range(held);
            kvsh.out().flush();
            lease.holdUntilInterrupt(EXPIRED);
            return 0;
        }
    }

    /// As in etcdctl, a signal to kvsh does not reach the program.
    private int run(LeaseSession lease, LockQueue queue, long revision) {
        if (lease.interrupted()) {
            throw OutageRetry.canceled();
        }
        ProcessBuilder program = UserProgram.of(arguments.subList(1, arguments.size()))
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        program.environment().put("ETCD_LOCK_KEY", queue.key().toStringUtf8());
        program.environment().put("ETCD_LOCK_REV", Long.toString(revision));
        kvsh.out().flush();
        try {
            return supervise(new ProcessTree(program), lease, queue);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.ERROR, e.getMessage());
        }
    }

    private int supervise(ProcessTree running, LeaseSession lease, LockQueue queue) {
        Optional<String> loss =
                lease.holdUntil(running.program().onExit()).or(() -> lease.recentLoss(queue));
        if (loss.isPresent()) {
            List<Long> left = running.end(lease.grace());
            throw new CommandFailure(ExitCode.ERROR, "the lock was lost while the program ran: "
                    + loss.get() + (left.isEmpty() ? ". The program has been ended"
                            : ". kvsh may not end the processes " + left + ": end them now"));
        }
        int code = running.program().exitValue();
        if (code != 0) {
            kvsh.err().println("Error: exit status " + code);
        }
        return code;
    }
}
