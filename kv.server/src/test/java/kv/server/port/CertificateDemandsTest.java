package kv.server.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kv.member.config.RefusedStart;
import kv.server.assembly.CheckResults;
import kv.server.assembly.Host;
import kv.server.assembly.ServerLifecycle;
import kv.server.assembly.SettingsDryRun;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A start and its dry run refuse the same demands. No certificate file exists.
class CertificateDemandsTest {

    @TempDir
    private Path directory;

    private List<String> flags(String words) {
        String all = "data-dir=" + directory.resolve("data") + " listen-peer-urls=PLAIN"
                + " listen-client-urls=PLAIN advertise-client-urls=PLAIN storage-engine=heap "
                + words;
        return List.of(("--" + all.replace("CLIENTS", "listen-client-urls=TLS")
                .replace("PEERS", "listen-peer-urls=TLS").replace("PLAIN", "http://127.0.0.1:0")
                .replace("TLS", "https://127.0.0.1:0").replace(" ", " --")).split(" "));
    }

    private String check(String words) throws IOException {
        List<String> lines = new ArrayList<>();
        SettingsDryRun.run(flags(words), Map.of(), false, new CheckResults(lines::add));
        return String.join("\n", lines);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            client-cert-auth trusted-ca-file=a                  | no URL of --listen-client-urls
            client-cert-auth listen-metrics-urls=TLS auto-tls   | no URL of --listen-client-urls
            client-cert-allowed-cn=a                            | no URL of --listen-client-urls
            CLIENTS cert-file=a client-cert-auth                | every public CA
            CLIENTS auto-tls client-cert-auth                   | --trusted-ca-file is not set
            CLIENTS cert-file=a client-crl-file=a               | --trusted-ca-file is not set
            CLIENTS cert-file=a client-cert-allowed-hostname=a  | --trusted-ca-file is not set
            peer-client-cert-auth peer-trusted-ca-file=a        | no URL of --listen-peer-urls
            PEERS peer-cert-file=a peer-client-cert-auth        | every public CA
            PEERS peer-cert-file=a peer-cert-allowed-cn=a       | --peer-trusted-ca-file is not
            PEERS peer-auto-tls peer-client-cert-auth           | no CA signs
            PEERS peer-auto-tls peer-trusted-ca-file=a          | no CA signs
            PEERS peer-auto-tls peer-crl-file=a                 | no CA signs
            listen-admin-urls=PLAIN admin-trusted-ca-file=a     | no URL of --listen-admin-urls
            CLIENTS auto-tls trusted-ca-file=a listen-admin-urls=PLAIN | the client port demands
            """)
    void refusesBeforeItCreatesAnything(String words, String reason) throws IOException {
        RefusedStart refusal = assertThrows(RefusedStart.class,
                () -> ServerLifecycle.run(flags(words), Map.of(), List.of(), Host.NONE).close());
        assertTrue(refusal.reason().contains(reason), refusal::reason);
        assertFalse(Files.exists(directory.resolve("data")));

        String report = check(words);
        assertTrue(report.matches("(?s).*refused  certificates: .*" + reason + ".*remove --.*"),
                report);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CLIENTS,PLAIN cert-file=a trusted-ca-file=a client-cert-auth               | false
            listen-client-http-urls=TLS cert-file=a trusted-ca-file=a client-cert-auth | false
            CLIENTS auto-tls trusted-ca-file=a                                         | true
            CLIENTS auto-tls PEERS peer-auto-tls listen-admin-urls=TLS                 | false
            CLIENTS cert-file=a client-crl-file=a listen-admin-urls=TLS admin-trusted-ca-file=a | no
            PEERS peer-auto-tls peer-cert-file=a peer-trusted-ca-file=a                | false
            peer-cert-file=a peer-trusted-ca-file=a                                    | false
            proxy=on peer-client-cert-auth                                             | false
            """)
    void acceptsWhatItEnforces(String words, String differsFromEtcd) throws IOException {
        String report = check(words);
        assertFalse(report.contains("refused"), report);
        assertEquals(differsFromEtcd.equals("true"), report.contains("warning  certificates"));
    }
}
