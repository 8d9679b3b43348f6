package kv.integration.drill;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import kv.harness.Member;
import kv.harness.Program;

/// A member of the drilled cluster: its process, and what the drill knows about it.
final class Node {

    final Member process;
    volatile Program program;
    volatile long id;
    volatile boolean learner;
    /// Whether the member is a learner that serves all requests.
    volatile boolean replica;
    /// Whether the member's peer URL was changed while it was a learner.
    boolean updatedAsLearner;
    /// Whether the member runs etcd or has etcd's files, and so keeps the cluster at etcd's
    /// version.
    boolean holdsVersion;
    /// Whether the drill has started the process and not stopped it.
    volatile boolean started;

    Node(Member process, Program program) {
        this.process = process;
        become(program);
    }

    /// Makes the member run another program from its next start on.
    void become(Program other) {
        program = other;
        holdsVersion |= !other.isKvd();
        process.become(other);
    }

    String name() {
        return process.name();
    }

    boolean servesAll() {
        return !learner || replica;
    }

    boolean isKvd() {
        return program.isKvd();
    }

    /// Whether the client port accepts connections.
    boolean listens() {
        URI url = process.clientUrl();
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    /// Whether the client port answers requests.
    boolean answers() {
        try {
            return !clusterVersion().isEmpty();
        } catch (IOException silent) {
            return false;
        }
    }

    /// The version of the cluster according to this member, such as `3.4`.
    String clusterVersion() throws IOException {
        URLConnection connection = process.clientUrl().resolve("/version").toURL().openConnection();
        connection.setReadTimeout((int) Client.LIMIT.toMillis());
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
