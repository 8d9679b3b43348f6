package kv.integration.start;

import java.io.IOException;
import java.nio.file.Path;
import kv.harness.ExternalCommand;
import kv.harness.RunningProcess;

/// The socket of a service manager, on which a server reports that it is ready. Java does not
/// support datagram sockets with a file path, so a Python script receives the messages.
///
/// @param script the running script, which logs each message
record ReadyNotices(Path socket, RunningProcess script) implements AutoCloseable {

    static ReadyNotices open(Path socket) throws IOException {
        RunningProcess script = ExternalCommand.of("python3", "-c", """
                import socket, sys
                messages = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
                messages.bind(sys.argv[1])
                print("bound", flush=True)
                while True:
                    print(messages.recv(4096).decode(), flush=True)
                """).start(socket);
        script.awaitLine("bound");
        return new ReadyNotices(socket, script);
    }

    /// How often a server has reported that it is ready.
    long count() {
        return script.log().lines().filter("READY=1"::equals).count();
    }

    @Override
    public void close() {
        script.kill();
    }
}
