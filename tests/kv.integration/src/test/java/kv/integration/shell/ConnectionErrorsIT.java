package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.PemCertificate;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import kv.integration.console.ConsoleClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What kvsh, the console and `--join` say when kvd or etcd runs, but they cannot connect.
@Tag("slow")
class ConnectionErrorsIT {

    private static final List<ProcessMember> MEMBERS = new ArrayList<>();
    private static final List<Mistake> MISTAKES = new ArrayList<>();

    @TempDir
    private static Path folder;

    /// @param authority the name of the trusted certificate; empty for none
    /// @param certificate the name of the client's certificate; empty for none
    /// @param reason a pattern that the error must contain
    private record Mistake(
            ServerProgram server, URI url, String authority, String certificate, String reason) {

        List<String> flags(String prefix) {
            List<String> flags = new ArrayList<>();
            if (!authority.isEmpty()) {
                flags.add(prefix + "cacert=" + folder.resolve(authority + ".pem"));
            }
            if (!certificate.isEmpty()) {
                flags.add(prefix + "cert=" + folder.resolve(certificate + ".pem"));
                flags.add(prefix + "key=" + folder.resolve(certificate + ".key"));
            }
            return flags;
        }

        boolean isExplainedBy(String error, String flagPrefix) {
            return Pattern.compile(reason.replace("--", flagPrefix)).matcher(error).find();
        }
    }

    @BeforeAll
    static void startServers() throws IOException {
        var ca = PemCertificate.authority(folder.resolve("ca.pem"), PemCertificate.Algorithm.EC);
        PemCertificate own = ca.issue("good.pem", "/CN=good", "IP:127.0.0.1");
        writeBadCertificates(ca);
        for (ServerProgram program : List.of(ServerProgram.KVD, ServerProgram.etcd())) {
            ProcessMember secure = member(program).withTls(own).with("--client-cert-auth",
                    "--trusted-ca-file", ca.file(), "--client-crl-file", folder.resolve("crl"));
            ProcessMember plain = member(program);
            if (program.isKvd()) {
                secure.with("--listen-admin-urls", "https://127.0.0.1:0");
                plain.with("--listen-admin-urls", "http://127.0.0.1:0");
            }
            addMistakes(program, secure.start(), plain.start());
        }
    }

    private static void addMistakes(ServerProgram at, ProcessMember secure, ProcessMember plain)
            throws IOException {
        URI url = secure.clientUrl();
        MISTAKES.addAll(List.of(
                new Mistake(at, url, "ca", "", "no certificate: give one with --cert"),
                new Mistake(at, url, "ca", "expired", "until 2020-01-02.*has expired: renew it"),
                new Mistake(at, url, "ca", "foreign", "CN=foreign in --cert.*another authority"),
                new Mistake(at, url, "ca", "revoked", "CN=revoked.*valid until.* is revoked"),
                new Mistake(at, url, "foreign", "good", "CN=good.*check --cacert"),
                new Mistake(at, with(url, "127.0.0.1", "localhost"), "ca", "good",
                        "not for localhost.*use one of these hosts"),
                new Mistake(at, with(url, "https", "http"), "", "", "use https://"),
                new Mistake(at, with(plain.clientUrl(), "http", "https"), "ca", "",
                        "use http://")));
        if (!at.isEtcdBefore("3.6.0")) { // earlier ones also serve clients at the peer port
            MISTAKES.add(new Mistake(at, plain.peerUrl(), "", "", "client port"));
            MISTAKES.add(new Mistake(at, secure.peerUrl(), "ca", "good", "client port"));
        }
        if (at.isKvd()) {
            MISTAKES.add(new Mistake(at, secure.consoleUrl(), "ca", "good", "client port"));
            MISTAKES.add(new Mistake(at, plain.consoleUrl(), "", "", "client port"));
        }
    }

    private static URI with(URI url, String part, String replacement) {
        return URI.create(url.toString().replace(part, replacement));
    }

    private static void writeBadCertificates(PemCertificate ca) throws IOException {
        PemCertificate.selfSigned(folder.resolve("foreign.pem"), "/CN=foreign");
        ca.issue("revoked.pem", "/CN=revoked", "IP:127.0.0.1");
        ExternalCommand.script("""
                printf '%s\\n' '[ca]' default_ca=ca database=index default_md=sha256 policy=any \\
                    certificate=ca.pem private_key=ca.key crlnumber=number serial=number \\
                    '[any]' commonName=supplied >ca.cnf
                touch index; echo 01 >number
                cp good.key expired.key
                openssl req -new -key expired.key -subj /CN=expired -out request
                openssl ca -config ca.cnf -batch -notext -outdir . -in request \\
                    -startdate 20200101000000Z -enddate 20200102000000Z -out expired.pem
                openssl ca -config ca.cnf -revoke revoked.pem
                openssl ca -config ca.cnf -gencrl -crldays 1 |
                    openssl crl -outform DER -out crl
                """).inDirectory(folder).succeed();
    }

    private static ProcessMember member(ServerProgram program) throws IOException {
        MEMBERS.add(ProcessMember.of(program, folder.resolve("member" + MEMBERS.size())));
        return MEMBERS.getLast();
    }

    @AfterAll
    static void stopServers() {
        MEMBERS.forEach(ProcessMember::close);
    }

    static Stream<Mistake> mistakes() {
        return MISTAKES.stream();
    }

    /// For the tools that need a process for each mistake. They have the same client as kvsh.
    static Stream<Mistake> mistakesAtKvd() {
        return mistakes().filter(mistake -> mistake.server().isKvd());
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void kvshGivesTheReason(Mistake mistake) {
        for (String command : List.of("put a 1", "watch a", "status", "endpoint health",
                "get a --user a:b", "get a --endpoints=" + mistake.url() + "/")) {
            try (var kvsh = new EmbeddedKvsh()) {
                var words = new ArrayList<>(List.of(command.split(" ")));
                words.addAll(mistake.flags("--"));
                words.addAll(List.of("--endpoints=" + mistake.url(), "--command-timeout=1m"));
                CommandResult result = kvsh.runOnly(words, "");
                assertNotEquals(0, result.exitCode());
                assertTrue(mistake.isExplainedBy(result.err(), "--"), result.err());
                assertFalse(result.err().matches("(?s).*(no server|been made|is running).*"),
                        result.err());
            }
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("mistakesAtKvd")
    void theConsoleGivesTheReason(Mistake mistake) throws IOException {
        try (var http = HttpClient.newHttpClient();
                var console = LinkedImage.BUILT.kvd().start("console", "start", mistake.flags("--"),
                        "--endpoints", mistake.url(), "--listen-url", "http://127.0.0.1:0")) {
            String error = new ConsoleClient(http, console.awaitUrl("started the console"), "")
                    .post("login", "{'name':'a','password':'b'}").body();
            assertTrue(mistake.isExplainedBy(error, "--"), error);
            assertTrue(error.contains("The console cannot connect"), error);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("mistakesAtKvd")
    void aJoinGivesTheReason(Mistake mistake, @TempDir Path data) throws IOException {
        try (var joiner = ProcessMember.kvd(data)
                .launch("--join", mistake.url(), mistake.flags("--join-"))) {
            // On a busy machine, the first round may only time out.
            joiner.process().await("the log has the reason", () -> joiner.log().lines()
                    .filter(line -> line.contains("the join waits"))
                    .anyMatch(line -> mistake.isExplainedBy(line, "--join-")));
        }
    }
}
