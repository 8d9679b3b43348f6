package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Sends invalid input to the peer ports of three members under load. The members must reject and
/// count it, without failing or accumulating memory, and must have the same data afterwards.
@Tag("slow")
@Timeout(300)
class PeerPortIT {

    private static final int ANSWERS = 100;
    private static final int IDLE = 100;
    private static final int NOISES = 40;
    private static final long MOST_MORE_KB = 200_000;
    private static final String OURS =
            "X-Server-Version: 3.7.0\r\nX-Min-Cluster-Version: 3.0.0\r\n";

    @Test
    void invalidInputIsRejected(@TempDir Path directory)
            throws IOException, InterruptedException {
        long seed = Long.getLong("kvd.seed", System.nanoTime());
        System.out.println("PeerPortIT: seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        try (FaultyCluster cluster = new FaultyCluster(directory, random.split());
                ConcurrentClients clients =
                        new ConcurrentClients(cluster.all.members(), random.split())) {
            clients.begin();
            clients.awaitAnswers(ANSWERS);
            for (ProcessMember member : cluster.all.members()) {
                long before = residentKb(member);
                disturb(member, random);
                clients.awaitAnswers(ANSWERS);
                assertTrue(member.isRunning(), member.log());
                assertTrue(residentKb(member) < before + MOST_MORE_KB,
                        before + " kB became " + residentKb(member));
            }
            cluster.all.awaitLeader();
            cluster.all.requireEqualData("after bad input");
            assertEquals(List.of(), clients.violations(cluster.all.member(1)), "seed " + seed);
        }
    }

    private static void disturb(ProcessMember member, SplittableRandom random)
            throws IOException {
        String cluster = "X-Etcd-Cluster-ID: "
                + Long.toHexString(member.status().getHeader().getClusterId()) + "\r\n";
        String known = OURS + cluster;
        String tooOld = "X-Server-Version: 2.1.0\r\nX-Min-Cluster-Version: 2.1.0\r\n" + cluster;
        String elsewhere = OURS + "X-Etcd-Cluster-ID: abc\r\n";
        List<Socket> idle = idle(member);
        for (String path : List.of("/raft", "/raft/snapshot")) {
            assertEquals(412, post(member, path, elsewhere, new byte[10]));
            assertEquals(412, post(member, path, tooOld, new byte[10]));
            assertEquals(400, post(member, path, known, noise(random, 300)));
        }
        assertEquals(400, post(member, "/raft/snapshot", known, new byte[3]));
        assertEquals(500, post(member, "/raft", known, new byte[0]));
        assertEquals(412, get(member, "/raft/stream/msgapp/abc", elsewhere));
        assertEquals(412, get(member, "/raft/stream/message/abc", tooOld));
        assertEquals(404, get(member, "/raft/stream/msgapp/abc", known));
        assertEquals(404, get(member, "/raft/stream/nothing/abc", known));
        assertEquals(404, get(member, "/raft/stream/message/xyz", known));
        cutOff(member, "POST /raft/snapshot HTTP/1.1\r\nHost: [::1]\r\n" + known
                + "Content-Length: 1000000\r\n\r\n" + "\0".repeat(7) + "\5abcde");
        for (int i = 0; i < NOISES; i++) {
            cutOff(member, new String(noise(random, 2_000), StandardCharsets.ISO_8859_1));
        }
        assertTrue(member.metric("kvd_network_peer_requests_refused_total") >= 9);
        assertTrue(member.metric("kvd_network_peer_posts_refused_total") >= 4);
        for (Socket socket : idle) {
            socket.close();
        }
    }

    /// Opens connections and sends requests on them that never end.
    private static List<Socket> idle(ProcessMember member) throws IOException {
        List<Socket> sockets = new ArrayList<>();
        for (int i = 0; i < IDLE; i++) {
            Socket socket = connect(member);
            socket.getOutputStream().write("POST /raft HTTP/1.1\r\nHo".getBytes());
            sockets.add(socket);
        }
        return sockets;
    }

    private static byte[] noise(SplittableRandom random, int most) {
        byte[] bytes = new byte[1 + random.nextInt(most)];
        random.nextBytes(bytes);
        // Neither text nor protobuf, which has no wire type 7. Short noise could else be a message.
        bytes[0] |= (byte) 0x87;
        return bytes;
    }

    private static int post(ProcessMember member, String path, String headers, byte[] body)
            throws IOException {
        return status(member, "POST " + path + " HTTP/1.1\r\nHost: [::1]\r\n" + headers
                + "Content-Length: " + body.length + "\r\nConnection: close\r\n\r\n"
                + new String(body, StandardCharsets.ISO_8859_1));
    }

    private static int get(ProcessMember member, String path, String headers)
            throws IOException {
        return status(member, "GET " + path + " HTTP/1.1\r\nHost: [::1]\r\n" + headers
                + "X-Raft-To: " + Long.toHexString(member.id())
                + "\r\nConnection: close\r\n\r\n");
    }

    private static int status(ProcessMember member, String request) throws IOException {
        try (Socket socket = connect(member)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            String answer = new String(socket.getInputStream().readNBytes(12));
            return Integer.parseInt(answer.substring("HTTP/1.1 ".length()));
        }
    }

    private static void cutOff(ProcessMember member, String said) throws IOException {
        try (Socket socket = connect(member)) {
            socket.getOutputStream().write(said.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    private static Socket connect(ProcessMember member) throws IOException {
        return new Socket(member.peerListenUrl().getHost(), member.peerListenUrl().getPort());
    }

    private static long residentKb(ProcessMember member) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + member.process().pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst().orElse(0);
    }
}
