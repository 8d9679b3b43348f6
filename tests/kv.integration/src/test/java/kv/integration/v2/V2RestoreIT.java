package kv.integration.v2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that clients of the v2 API notice a restore that has lost their writes.
@Tag("long")
class V2RestoreIT {

    private static final Pattern INDEX = Pattern.compile("\"modifiedIndex\":([0-9]+)");
    private static final ExternalCommand KVD = LinkedImage.BUILT.kvd();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"recover", "snapshot", "backup", "backup to a file", "default"})
    void usesNoIndexTwice(String way) throws IOException {
        try (ProcessMember old = member("old"); ProcessMember restored = member("restored");
                ProcessMember twin = member("twin")) {
            long kept = writeAndSave(old);
            long lost = index(request(old.start(), "", "-XPUT", "-dvalue=lost"));
            old.stop();
            restore(way, restored);
            restore(way, twin);
            long revision = restored.start().revision();
            twin.start();
            if (!way.equals("default")) { // two clusters then take the clock at different times
                assertEquals(restored.hashKv(0), twin.hashKv(0));
            }

            String refusal = request(restored, "?wait=true&waitIndex=" + (lost + 1));
            assertTrue(refusal.contains("\"errorCode\":401"), refusal);
            long next = index(request(restored, "?prevIndex=" + kept, "-XPUT", "-dvalue=new"));
            assertTrue(next > kept + 1_000 && next > revision, "index " + next);
            refusal = request(restored, "?prevIndex=" + lost, "-XPUT", "-dvalue=stale");
            assertTrue(refusal.contains("\"errorCode\":101"), refusal);

            // Neither v3 writes nor restarts change the index, before or after the first v2 write.
            long twinNext = next + twin.revision() - revision;
            for (long expected : List.of(twinNext, twinNext + 1)) {
                twin.rpc().put("other", "1");
                twin.stop();
                assertEquals(expected, index(request(twin.start(), "", "-XPUT", "-dvalue=new")));
            }
        }
    }

    private long writeAndSave(ProcessMember member) throws IOException {
        long index = index(request(member.start(), "", "-XPUT", "-dvalue=kept"));
        member.etcdctl().succeed("snapshot", "save", folder.resolve("snapshot"));
        member.stop();
        URI backup = Files.createDirectory(folder.resolve("backup")).toUri();
        member.start("--backup-url", backup);
        Await.until("the backup can be restored", () -> KVD.run("backup", "restore", backup,
                "--bump-revision=1000", "--snapshot-file", folder.resolve("file")).exitCode() == 0);
        member.stop();
        ExternalCommand.of("cp", "-a", member.directory(), folder.resolve("survivor")).succeed();
        return index;
    }

    private void restore(String way, ProcessMember member) throws IOException {
        String bump = "--bump-revision=1000";
        switch (way) {
            case "recover" -> KVD.succeed("recover", "--from", folder.resolve("survivor"), bump,
                    "--without-backup", "--name", member.name(), "--data-dir", member.directory(),
                    "--initial-advertise-peer-urls", member.peerUrl());
            case "snapshot" ->
                    member.restoreWith(folder.resolve("snapshot"), bump, "--mark-compacted");
            case "backup" -> KVD.succeed("backup", "restore", folder.resolve("backup").toUri(),
                    bump, member.identityFlags());
            case "default" -> member.restoreWith(folder.resolve("snapshot"));
            default -> member.restore(folder.resolve("file"));
        }
    }

    private ProcessMember member(String name) throws IOException {
        return ProcessMember.kvd(folder.resolve(name)).with("--enable-v2");
    }

    private static String request(ProcessMember member, String query, Object... options)
            throws IOException {
        return ExternalCommand.of(ExternalProgram.require("curl", "curl"), "-sS", "--noproxy", "*",
                member.clientUrl().resolve("/v2/keys/leader" + query)).succeed(options);
    }

    private static long index(String response) {
        Matcher index = INDEX.matcher(response);
        assertTrue(index.find(), response);
        return Long.parseLong(index.group(1));
    }
}
