package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.api.pb.mvccpb.KeyValue;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.harness.RunningProcess;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `lock` and `elect` stop, with their programs, when they no longer hold their keys.
@Tag("long")
@Timeout(180)
class LostLockIT {

    /// Three processes work until their folder is gone: the program, its child, and a child whose
    /// parent has exited. All ignore SIGTERM.
    private static final String PROGRAM = """
            trap '' TERM
            work() { while echo "$1" >>work; do sleep 0.05; done; }
            work child &
            (work orphan &)
            work program
            """;

    @TempDir
    private Path folder;
    @AutoClose
    private ProcessMember member;
    private ExternalCommand kvsh;

    @BeforeEach
    void start() throws IOException {
        member = ProcessMember.kvd(folder.resolve("data")).start();
        kvsh = LinkedImage.BUILT.kvsh().inDirectory(folder)
                .with("--endpoints", member.clientUrl(), "--dial-timeout=1m");
        Files.writeString(folder.resolve("program"), PROGRAM);
        Files.createFile(folder.resolve("work"));
    }

    private void awaitWork(RunningProcess holder) throws IOException {
        holder.await("all processes work", () -> Files.readAllLines(folder.resolve("work"))
                .containsAll(List.of("program", "child", "orphan")));
    }

    private void assertNoWork() throws IOException {
        long bytes = Files.size(folder.resolve("work"));
        Await.pause(500);
        assertEquals(bytes, Files.size(folder.resolve("work")), "a process has survived");
    }

    /// The TTL is so long that no renewal brings the news.
    @ParameterizedTest
    @CsvSource({"lock job --ttl 1h sh program, del", "lock job --ttl 1h sh program, revoke",
        "lock job --ttl 1h, del", "elect job me, del"})
    void aHolderFailsWhenItsKeyIsGone(String command, String loss) throws IOException {
        try (RunningProcess holder = kvsh.start(List.of(command.split(" ")))) {
            if (command.endsWith("program")) {
                awaitWork(holder);
                holder.signal("TERM"); // the program goes on, and must still be guarded
            } else {
                holder.awaitLine("job/");
            }
            KeyValue held = member.rpc().range(RpcClient.allKeys()).getKvs(0);
            kvsh.succeed(loss.equals("del") ? List.of("del", held.getKey().toStringUtf8())
                    : List.of("lease", "revoke", Long.toHexString(held.getLease())));

            assertEquals(1, holder.awaitExit(), holder.log());
            assertTrue(holder.log().contains("its key was deleted"), holder.log());
            assertNoWork();
        }
    }

    @Test
    void aProgramEndsByTheClockOfKvshIfTheServerIsSilent() throws IOException {
        try (RunningProcess holder = kvsh.start("lock", "job", "--ttl=6", "sh", "program")) {
            awaitWork(holder);
            Await.pause(7_000);
            assertTrue(holder.isAlive(), "renewals keep the program running");
            member.process().signal("STOP");
            try {
                Await.pause(6_000); // no lease outlasts this
                assertNoWork();
                assertEquals(1, holder.awaitExit(), holder.log());
            } finally {
                member.process().signal("CONT");
            }
            assertTrue(holder.log().contains("could not be renewed in time"), holder.log());
        }
    }

    @Test
    void aProgramThatEndsJustAfterTheLossDoesNotSucceed() throws IOException {
        assertEquals(new CommandResult(0, "", ""), kvsh.run("lock", "job", "true"));
        CommandResult lost = kvsh.run("lock", "job", "--", "sh", "-c",
                "\"$0\" --endpoints \"$1\" del \"$ETCD_LOCK_KEY\"",
                LinkedImage.BUILT.home().resolve("bin/kvsh"), member.clientUrl());
        assertEquals(1, lost.exitCode(), lost::toString);
        assertFalse(lost.err().contains("exit status"), lost.err());
    }
}
