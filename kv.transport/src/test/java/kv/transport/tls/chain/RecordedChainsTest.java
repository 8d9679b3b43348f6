package kv.transport.tls.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import kv.transport.TestPort;
import kv.transport.tls.MemberCall;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsPort;
import kv.transport.tls.TlsProtocols;
import kv.transport.tls.TlsSettings;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.Certificates;
import kv.transport.tls.file.TlsFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Makes real handshakes with each generated chain, and compares the outcome with that of etcd
/// 3.7.1 in `tests/golden/tls`: first with Java's TLS alone, then between members with BoringSSL.
@Tag("slow")
@Timeout(300)
class RecordedChainsTest {

    private static final Path ROOT = Path.of(System.getProperty("kvd.root"));
    private static final String GET = "GET /hi HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n";
    private static final String PROVIDER = "kvd.tls.provider";
    /// The chains that only kvd refuses: a part of their recipe, and their row in the manual.
    private static final Map<String, String> DIFFERENCES = Map.of(
            "key=EC,secp224r1", "An authority with a key on the curve P-224",
            "version=1,extensions", "A certificate of version 1 with extensions",
            "subject=empty leaf:key=Ed25519", "An Ed25519 key in a certificate with an empty",
            ">j>leaf", "A chain of more than 8 certificates");

    static {
        System.setProperty("kvd.tls.process", "true"); // as in the programs
    }

    @TempDir
    private Path directory;
    private final List<String> outcomes = Collections.synchronizedList(new ArrayList<>());

    /// How a client connects.
    @FunctionalInterface
    private interface Caller {
        boolean served(TestPort port, TlsContext client, String host) throws IOException;
    }

    @Test
    void admitsWhomEtcdAdmits() throws IOException {
        Path folder = Path.of(System.getProperty("kvd.chains", directory.toString()));
        List<String> recipes = ChainRecipes.all();
        List<GeneratedChain> chains = IntStream.range(0, recipes.size()).parallel()
                .mapToObj(i -> GeneratedChain.write(recipes.get(i), folder.resolve("" + i)))
                .toList();
        List<String[]> recorded = Files.readAllLines(ROOT.resolve("tests/golden/tls/verdicts.tsv"))
                .stream().skip(1).map(line -> line.split("\t")).toList();
        assertEquals(recipes, recorded.stream().map(row -> row[3]).toList(), "record them again");

        System.setProperty(PROVIDER, "java");
        try {
            compare(recipes, recorded, verdicts(chains, RecordedChainsTest::served));
        } finally {
            System.clearProperty(PROVIDER);
        }
        if (MemberCall.hasLibrary()) {
            compare(recipes, recorded, verdicts(chains, this::servedAsMember));
            // Only a few chains need Java's TLS.
            int natively = Collections.frequency(outcomes, MemberCall.BOTH_BORINGSSL);
            assertTrue(natively > outcomes.size() * 0.8, natively + " of " + outcomes.size());
        }
    }

    private static void compare(List<String> recipes, List<String[]> recorded,
            List<List<Boolean>> verdicts) throws IOException {
        List<String> wrong = new ArrayList<>();
        Set<String> listed = new TreeSet<>();
        for (int i = 0; i < recipes.size(); i++) {
            String recipe = recipes.get(i);
            List<Boolean> kvd = verdicts.get(i);
            List<Boolean> etcd = List.of(recorded.get(i)).subList(0, 3).stream()
                    .map("yes"::equals).toList();
            Optional<String> known = DIFFERENCES.keySet().stream().filter(recipe::contains)
                    .findFirst().filter(unused -> !kvd.contains(true));
            if (!kvd.equals(etcd)) {
                known.ifPresentOrElse(listed::add,
                        () -> wrong.add(recipe + ": etcd " + etcd + ", kvd " + kvd));
            }
        }
        assertEquals("", String.join("\n", wrong));
        assertEquals(new TreeSet<>(DIFFERENCES.keySet()), listed);
        String manual = Files.readString(ROOT.resolve("docs/reference/differences.md"));
        DIFFERENCES.values().forEach(row -> assertTrue(manual.contains("| " + row), row));
    }

    /// For each chain, whether a client port, a peer port and a client accept it. They trust the
    /// authorities of all chains.
    private List<List<Boolean>> verdicts(List<GeneratedChain> chains, Caller caller)
            throws IOException {
        TlsSettings judge = settings(chains.getFirst(), Optional.of(authorities(chains)));
        TlsContext server = TlsContext.forServer(judge);
        TlsContext client = TlsContext.forMember(judge);
        try (TestPort clients = MemberCall.port(new TlsPort(server, true, false, false));
                TestPort peers = MemberCall.port(new TlsPort(server, true, true, false))) {
            return chains.parallelStream()
                    .map(chain -> verdicts(chain, clients, peers, client, caller)).toList();
        }
    }

    private static List<Boolean> verdicts(GeneratedChain chain, TestPort clients, TestPort peers,
            TlsContext client, Caller caller) {
        try {
            TlsContext own = TlsContext.forMember(settings(chain, Optional.empty()));
            try (TestPort presenting = MemberCall.port(new TlsPort(own, false, false, false))) {
                return List.of(caller.served(clients, own, "h"), caller.served(peers, own, "h"),
                        caller.served(presenting, client, chain.host()));
            }
        } catch (BadTlsFile e) {
            return List.of(false, false, false); // the same parser reads the certificates of peers
        } catch (IOException e) {
            throw new UncheckedIOException(chain.recipe(), e);
        }
    }

    private TlsFile authorities(List<GeneratedChain> chains) throws IOException {
        var all = new StringBuilder();
        for (GeneratedChain chain : chains) {
            TlsFile file = file(chain, "trusted.pem");
            if (usable(file)) {
                all.append(Files.readString(file.path()));
            }
        }
        return new TlsFile("--trusted-ca-file", Files.writeString(directory.resolve("all"), all));
    }

    private static boolean usable(TlsFile authorities) {
        try {
            return !Certificates.read(authorities).isEmpty();
        } catch (BadTlsFile e) {
            return false;
        }
    }

    private static TlsFile file(GeneratedChain chain, String name) {
        return new TlsFile(name, chain.folder().resolve(name));
    }

    private static TlsSettings settings(GeneratedChain own, Optional<TlsFile> authorities) {
        return new TlsSettings(Optional.of(file(own, "sent.pem")),
                Optional.of(file(own, "key.pem")), authorities, Optional.empty(), Set.of(),
                Set.of(), authorities.isEmpty(), TlsProtocols.STANDARD);
    }

    private boolean servedAsMember(TestPort port, TlsContext client, String host) {
        return MemberCall.ask(port, client, host).thenApply(outcomes::add)
                .exceptionally(failure -> false).join();
    }

    private static boolean served(TestPort port, TlsContext client, String host)
            throws SocketTimeoutException {
        try (var plain = new Socket("127.0.0.1", port.url().getPort());
                var socket = (SSLSocket) client.current().getSocketFactory()
                        .createSocket(plain, host, port.url().getPort(), true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            // Offer only one group, or Java would generate a second key for each handshake.
            parameters.setNamedGroups(new String[] {"x25519"});
            socket.setSSLParameters(parameters);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(GET.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                    .endsWith("hello");
        } catch (SocketTimeoutException e) {
            throw e;
        } catch (IOException e) {
            return false;
        }
    }
}
