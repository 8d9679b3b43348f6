package kv.member.consensus.apply;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import kv.member.config.RootPasswordFile;
import kv.member.loop.Clock;
import kv.member.service.auth.InitialAuth;
import kv.member.service.auth.Passwords;
import kv.transport.peer.PeerLinks;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The leader of a new cluster adds root without a missing founder, but not beside etcd 3.4.
class FounderVersionsTest implements Clock {

    private final MixedCluster world = new MixedCluster(2);
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    @BeforeEach
    void begin(@TempDir Path folder) throws IOException {
        new InitialAuth(world.context, world.versions.survey(), () -> 1,
                new Passwords(Runnable::run, new Random(1), 4), this, new CompletableFuture<>())
                .begin(new RootPasswordFile(Files.writeString(folder.resolve("file"), "secret")),
                        Optional.empty());
    }

    @Test
    void aLinkedFounderMustReportItsVersionButAMissingOneNeedNot() {
        assertFalse(addsRootBeside(""));
        world.linkedSinceNs = PeerLinks.NEVER;
        assertTrue(addsRootBeside(""));
    }

    @Test
    void aReportOfEtcd34CountsUntilThatFounderReportsALaterVersion() {
        assertFalse(addsRootBeside("3.4.23"));
        world.linkedSinceNs = PeerLinks.NEVER;
        assertFalse(addsRootBeside(""));
        assertTrue(addsRootBeside("3.7.1"));
    }

    @Test
    void theClusterVersionCountsAlthoughTheFounderIsMissing() {
        world.setVersion("3.4.0");
        world.linkedSinceNs = PeerLinks.NEVER;
        assertFalse(addsRootBeside(""));
    }

    /// @param release of the other founder; empty if it does not respond
    private boolean addsRootBeside(String release) {
        world.othersRelease = release;
        world.versions.survey().ask().join();
        for (int poll = 0; poll < 3; poll++) {
            tasks.remove().run();
        }
        world.applyProposed();
        return world.store.view().users().account("root").isPresent();
    }

    @Override
    public void after(long delayMs, Runnable task) {
        tasks.add(task);
    }

    @Override
    public long nowNs() {
        return 0;
    }

    @Override
    public long unixMs() {
        return 0;
    }
}
