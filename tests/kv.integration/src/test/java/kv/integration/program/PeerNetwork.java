package kv.integration.program;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import kv.harness.Await;

/// A network between members that the test controls. Each member advertises the URL of a proxy port
/// here instead of its own. Traffic can be held back in one direction or both, delayed or
/// disconnected, and snapshots can be damaged. Held-back bytes are delivered later, like TCP
/// retransmissions, unless their connection is closed.
///
/// All methods may be called from any thread. Each connection has two threads.
public final class PeerNetwork implements AutoCloseable {

    private static final int THOUSAND = 1_000;

    private final SplittableRandom random;
    private final List<Closeable> doors = new CopyOnWriteArrayList<>();
    private final List<PeerConnection> connections = new CopyOnWriteArrayList<>();
    private final Map<String, String> names = new ConcurrentHashMap<>();
    private final ConcurrentLinkedQueue<Damage> damages = new ConcurrentLinkedQueue<>();
    private BiPredicate<String, String> cut = (from, to) -> false;
    private int slowestMs;
    private int brokenPerMille;

    /// Damage to a snapshot.
    ///
    /// @param at position in the byte stream of the connection
    /// @param ends whether the connection ends there; otherwise one bit of that byte is flipped
    public record Damage(long at, boolean ends) {
    }

    /// @param random determines the delays and failures
    public PeerNetwork(SplittableRandom random) {
        this.random = random;
    }

    /// Opens a proxy port for a member.
    ///
    /// @param name name of the member
    /// @param member the URL on which it listens
    /// @return the URL to advertise
    public URI door(String name, URI member) throws IOException {
        ServerSocket door = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        doors.add(door);
        Thread.ofPlatform().daemon().name("door-" + name)
                .start(() -> accept(door, name, member));
        return URI.create("http://127.0.0.1:" + door.getLocalPort());
    }

    private void accept(ServerSocket door, String name, URI member) {
        try (door) {
            while (true) {
                Socket caller = door.accept();
                Thread.ofPlatform().daemon().start(
                        () -> PeerConnection.carry(this, caller, name, member));
            }
        } catch (IOException closed) {
            // The port is closed at the end of the test.
        }
    }

    /// Sets the name of a member id. Connections only contain ids, and the test uses names.
    public void introduce(long id, String name) {
        names.put(Long.toHexString(id), name);
    }

    /// Returns the name of a member; empty if its id is unknown.
    String name(String id) {
        return names.getOrDefault(id, "");
    }

    /// Holds back traffic between members until [#heal(boolean)].
    ///
    /// @param ways returns whether to block traffic from the first member to the second; an unknown
    ///     member has an empty name
    public synchronized void cut(BiPredicate<String, String> ways) {
        cut = ways;
    }

    /// Disconnects a member in both directions.
    public void isolate(String member) {
        cut((from, to) -> from.equals(member) != to.equals(member));
    }

    /// From now on, delays each chunk of data by up to `mostMs`.
    public synchronized void slow(int mostMs) {
        slowestMs = mostMs;
    }

    /// From now on, closes the connection instead of forwarding a chunk, with this probability per
    /// mille.
    public synchronized void flaky(int perMille) {
        brokenPerMille = perMille;
    }

    /// Damages the next snapshot that is sent. Several calls apply to several snapshots.
    public void damageSnapshot(Damage damage) {
        damages.add(damage);
    }

    /// Number of damages that have not been applied yet.
    public int pendingDamages() {
        return damages.size();
    }

    Optional<Damage> nextDamage() {
        return Optional.ofNullable(damages.poll());
    }

    /// Ends all faults and delivers the traffic that was held back.
    ///
    /// @param breaks whether to close all connections instead of delivering
    public void heal(boolean breaks) {
        if (breaks) {
            connections.forEach(PeerConnection::close);
        }
        synchronized (this) {
            cut = (from, to) -> false;
            slowestMs = 0;
            brokenPerMille = 0;
            notifyAll();
        }
    }

    /// Delays a chunk of data as long as the current faults require.
    ///
    /// @throws IOException if the current faults require the connection to break
    void travel(PeerConnection connection, String from, String to) throws IOException {
        int delayMs = delayMs();
        if (delayMs > 0) {
            Await.pause(delayMs);
        }
        try {
            awaitWay(connection, from, to);
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    private synchronized int delayMs() throws IOException {
        if (random.nextInt(THOUSAND) < brokenPerMille) {
            throw new IOException("broken");
        }
        return slowestMs == 0 ? 0 : random.nextInt(slowestMs);
    }

    private synchronized void awaitWay(PeerConnection connection, String from, String to)
            throws InterruptedException {
        while (cut.test(from, to) && connection.open()) {
            wait(THOUSAND);
        }
    }

    void begins(PeerConnection connection) {
        connections.add(connection);
    }

    void ended(PeerConnection connection) {
        connections.remove(connection);
    }

    @Override
    public void close() {
        try {
            for (Closeable door : doors) {
                door.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            heal(true);
        }
    }
}
