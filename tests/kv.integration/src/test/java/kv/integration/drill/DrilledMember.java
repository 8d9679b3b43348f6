package kv.integration.drill;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;

/// A member of the drilled cluster: its process, and what the drill knows about it.
final class DrilledMember {

    final ProcessMember process;
    volatile ServerProgram program;
    volatile long id;
    volatile boolean learner;
    /// Whether the member is a learner that serves all requests.
    volatile boolean replica;
    /// Whether the member's peer URL was changed while it was a learner.
    boolean updatedAsLearner;
    /// Whether the member runs etcd or has etcd's files, which keeps the cluster at etcd's version.
    boolean pinsClusterVersion;
    /// Whether the drill has started the process and not stopped it.
    volatile boolean started;

    DrilledMember(ProcessMember process, ServerProgram program) {
        this.process = process;
        become(program);
    }

    /// Makes the member run another program from its next start on.
    void become(ServerProgram other) {
        program = other;
        pinsClusterVersion |= !other.isKvd();
        process.switchProgram(other);
    }

    String name() {
        return process.name();
    }

    boolean servesAllRequests() {
        return !learner || replica;
    }

    boolean isKvd() {
        return program.isKvd();
    }

    /// Whether the client port accepts connections.
    boolean isListening() {
        URI url = process.clientUrl();
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    /// Whether the client port answers requests.
    boolean isResponding() {
        try {
            return !clusterVersion().isEmpty();
        } catch (IOException silent) {
            return false;
        }
    }

    /// The version of the cluster according to this member, such as `3.4`.
    String clusterVersion() throws IOException {
        URLConnection connection = process.clientUrl().resolve("/version").toURL().openConnection();
        connection.setReadTimeout((int) DrillClient.CALL_TIMEOUT.toMillis());
        try (InputStream text = connection.getInputStream()) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceFirst("(?s).*\"etcdcluster\":\"(\\d+\\.\\d+).*", "$1");
        }
    }

    @Override
    public String toString() {
        return name() + " (" + program + (learner ? ", learner)" : ")");
    }
}
