package kv.integration.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.mvccpb.KeyValue;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The console and kvsh ask what an ambiguous file means, and write nothing before.
@Tag("long")
@Timeout(120)
class ImportChoicesIT {

    @TempDir
    private Path folder;

    /// The records fill more than one transaction, and only the last is ambiguous.
    private static String file(String prefix) {
        return IntStream.range(0, 200).mapToObj(n -> "{'key':'" + prefix + n + "','value':''}\n")
                .collect(Collectors.joining("", "", "{'key':'" + prefix
                        + "host','value':'ZGIuaW50ZXJuYWw=','ttl':600}")).replace('\'', '"');
    }

    private static void assertImported(ProcessMember member, String prefix) {
        KeyValue host = member.rpc().range(RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix + "host"))).getKvs(0);
        assertEquals("db.internal", host.getValue().toStringUtf8());
        assertTrue(host.getLease() != 0);
    }

    @Test
    void bothToolsAskAboutBase64AndATimeToLive() throws IOException {
        try (HttpClient http = HttpClient.newHttpClient();
                ProcessMember member = ProcessMember.kvd(folder.resolve("data"))
                        .start("--listen-admin-urls=http://127.0.0.1:0")) {
            var console = new ConsoleClient(http, member.consoleUrl(), "");
            String request = "{'file64':'" + Base64.getEncoder()
                    .encodeToString(file("/web/").getBytes(StandardCharsets.UTF_8)) + "'";
            String decoded = request + ",'encoding':'base64_values'";
            ExternalCommand kvsh = LinkedImage.BUILT.kvsh()
                    .with("--endpoints", member.clientUrl()).withInput(file("/shell/"));
            long revision = member.revision();

            assertTrue(console.post("keys/import", request + "}").body().contains("--base64"));
            assertTrue(console.post("keys/import", decoded + "}").body().contains("--apply-ttl"));
            assertTrue(kvsh.run("import", "-").err().contains("--base64-values"));
            assertTrue(kvsh.run("import", "-", "--base64-values").err().contains("--apply-ttl"));
            assertEquals(revision, member.revision());

            console.change("keys/import", decoded + ",'applyTtl':true}");
            kvsh.succeed("-c", "import - --base64-values --apply-ttl");
            assertImported(member, "/web/");
            assertImported(member, "/shell/");
            kvsh.succeed("diff", "--file", "-", "--base64-values");
        }
    }
}
