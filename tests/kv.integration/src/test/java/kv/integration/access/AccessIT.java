package kv.integration.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.harness.PemCertificate;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import kv.integration.wire.Replay;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Makes every call as each kind of caller, over TLS with authentication on. The responses must be
/// those of etcd 3.7.1, which `access.tsv` contains. With `-Dkvd.etcd=PATH`, the calls go to that
/// etcd instead, which checks the table.
class AccessIT {

    @Test
    void allowsWhatEtcdAllows(@TempDir Path directory) throws Exception {
        PemCertificate own = PemCertificate.selfSigned(directory.resolve("server.pem"), "/O=kvd");
        PemCertificate alice =
                PemCertificate.selfSigned(directory.resolve("alice.pem"), "/CN=alice");
        Path trusted = Files.writeString(directory.resolve("trusted.pem"),
                Files.readString(own.file()) + Files.readString(alice.file()));
        Path key = Files.writeString(directory.resolve("key"), AccessTable.JWT_SECRET);
        List<String> expected = AccessTable.lines();
        List<String> got = new ArrayList<>(List.of(expected.getFirst()));
        ServerProgram program = ServerProgram.givenEtcd().orElse(ServerProgram.KVD);
        try (ProcessMember member =
                ProcessMember.of(program, directory.resolve("data")).withTls(own)) {
            URI url = member.start("--client-cert-auth", "--trusted-ca-file=" + trusted,
                    "--auth-token=jwt,sign-method=HS256,priv-key=" + key, "--bcrypt-cost=4")
                    .clientUrl();
            try (Replay server = Replay.secure(url, own, own);
                    Replay certified = Replay.secure(url, own, alice)) {
                List<String> tokens = AccessTable.tokens(AccessTable.setUpAuth(server));
                for (String line : expected.subList(1, expected.size())) {
                    got.add(row(line.split("\t"), List.of(server, certified), tokens));
                }
            }
        }
        assertEquals(String.join("\n", expected), String.join("\n", got));
    }

    /// Makes a call with each certificate and no token, then with each token.
    private static String row(String[] columns, List<Replay> clients, List<String> tokens)
            throws IOException, InterruptedException {
        JsonObject step = AccessTable.replayStep(columns[0], columns[1]);
        List<String> row = new ArrayList<>(List.of(columns[0], columns[1]));
        for (Replay client : clients) {
            row.add(AccessTable.outcome(client.run(step)));
        }
        for (String token : tokens) {
            row.add(AccessTable.call(clients.getFirst(), columns[0], columns[1], token));
        }
        return String.join("\t", row);
    }
}
