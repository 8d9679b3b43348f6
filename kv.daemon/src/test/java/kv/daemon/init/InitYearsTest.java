package kv.daemon.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kv.transport.tls.file.TlsFile;
import kv.transport.tls.file.TlsIdentity;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Draws years of commands, some of them interrupted. After each, the files of every member must
/// admit exactly those of all certificates ever written that a plain model admits.
///
/// The members get only the files that the command says to copy. Java's validator judges the
/// certificates; `ClusterLifeIT` has such a life with real members.
class InitYearsTest {

    private static final int COMMANDS = 40;
    private static final int DAYS = 400;
    private static final List<String> STEPS = List.of("trust", "issue", "drop");
    private static final Pattern COPY =
            Pattern.compile("/(members/\\w+) (?:&& rsync .*' (.*) )?root@");
    private static final Pattern CERTIFICATE =
            Pattern.compile("(?:admin|\\w+/(\\w+))/(server|peer|join|user)\\.pem");

    /// What the model knows of a certificate. It reads only the key from it.
    private record Issued(String owner, String role, int authority, int lastDay,
            X509Certificate certificate) {
    }

    private final Instant start = Instant.now();
    private final List<String> members = new ArrayList<>(List.of("m0"));
    private final Set<String> users = new TreeSet<>(Set.of("root"));
    private final Map<String, Issued> issued = new HashMap<>();
    private final Set<PublicKey> revokedKeys = new HashSet<>();
    private final Set<String> privateKeys = new HashSet<>();
    private final Map<String, String> installed = new HashMap<>();
    private final List<String> history = new ArrayList<>();
    private int authoritySteps;
    private int day;

    @TempDir
    private Path root;

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("kvd.init.seeds", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void exactlyTheKeysOfTheModelAreAdmitted(int seed)
            throws IOException, GeneralSecurityException {
        var random = new SplittableRandom(seed);
        check(runner().run(0, "m0=first --days=" + DAYS));
        for (int i = 0; i < COMMANDS; i++) {
            day += random.nextInt(random.nextBoolean() ? 5 : 150);
            String command = draw(random);
            history.add("day " + day + ": " + command);
            var result = runner().interruptAt(pick(random, List.of("cluster.json", "admin/run",
                    "admin/user.pem", "members/" + pick(random, members) + "/ca.crl",
                    "members/" + pick(random, members) + "/peer.pem")), command);
            check(result.exitCode() == 0 ? result.printed() : runner().run(0, command));
        }
    }

    private InitRunner runner() {
        return new InitRunner(root, start.plus(Duration.ofDays(day)));
    }

    private static String pick(SplittableRandom random, Collection<String> names) {
        return List.copyOf(names).get(random.nextInt(names.size()));
    }

    /// Draws a command, and applies it to the model.
    private String draw(SplittableRandom random) {
        String user = "u" + random.nextInt(3);
        String anybody = pick(random, random.nextBoolean() ? members : users);
        return switch (random.nextInt(8)) {
            case 0 -> "authority " + STEPS.get(authoritySteps++ % 3);
            case 1 -> "renew";
            case 2 -> "renew " + anybody;
            case 3 -> "revoke " + revoke(anybody);
            case 4 -> users.add(user) ? "user " + user : "revoke " + revoke(user);
            default -> drawMemberCommand(random);
        };
    }

    private String drawMemberCommand(SplittableRandom random) {
        String name = "m" + random.nextInt(4);
        String command = "member " + name + "=host" + history.size();
        if (members.size() > 1 && random.nextBoolean()) {
            String leaving = revoke(members.contains(name) ? name : pick(random, members));
            members.remove(leaving);
            if (random.nextInt(3) == 0) {
                return "remove " + leaving;
            }
            command += " --replaces " + leaving;
        }
        if (!members.contains(name)) {
            members.add(name);
        }
        return command;
    }

    private String revoke(String name) {
        issued.values().stream().filter(one -> one.owner().equals(name)
                        || name.equals("root") && one.role().equals("join"))
                .forEach(one -> revokedKeys.add(one.certificate().getPublicKey()));
        users.remove(name);
        users.add("root");
        return name;
    }

    private int signingAuthority() {
        return (authoritySteps + 1) / 3;
    }

    private boolean modelAdmits(Issued one, boolean peerPort) {
        return one.role().equals("peer") == peerPort && day <= one.lastDay()
                && one.authority() >= authoritySteps / 3
                && !revokedKeys.contains(one.certificate().getPublicKey());
    }

    private void check(String printed) throws IOException, GeneralSecurityException {
        assertFalse(printed.contains("Warning"), printed);
        Map<String, String> files = runner().files();
        install(printed, files);
        for (String path : files.keySet()) {
            Matcher name = CERTIFICATE.matcher(path);
            if (name.matches()) {
                checkOwner(Objects.requireNonNullElse(name.group(1), "root"), name.group(2), path);
            } else if (path.endsWith(".key")) {
                privateKeys.add(files.get(path));
            }
        }
        assertTrue(files.values().containsAll(privateKeys), "a key is deleted after " + history);
        for (String member : members) {
            checkPort("members/" + member + "/ca", false);
            checkPort("members/" + member + "/peer-ca", true);
        }
    }

    private void install(String printed, Map<String, String> files) throws IOException {
        Matcher copy = COPY.matcher(printed);
        while (copy.find()) {
            String folder = copy.group(1) + "/";
            List<String> names = copy.group(2) == null ? ClusterFolder.entries(root.resolve(folder))
                    : List.of(copy.group(2).split(" "));
            names.forEach(name -> installed.put(folder + name, files.get(folder + name)));
        }
    }

    /// Each member and user always has a matching key that is not revoked.
    private void checkOwner(String owner, String role, String path) throws IOException {
        String text = Files.readString(root.resolve(path));
        if (!issued.containsKey(text)) {
            var identity = TlsIdentity.read(new TlsFile(path, root.resolve(path)),
                    new TlsFile("its key", root.resolve(path.replace(".pem", ".key"))));
            issued.put(text, new Issued(owner, role, signingAuthority(),
                    day + (role.equals("join") ? 7 : DAYS), identity.chain().getFirst()));
        }
        if (!role.equals("join") && (members.contains(owner) || users.contains(owner))) {
            Issued own = issued.get(text);
            assertFalse(revokedKeys.contains(own.certificate().getPublicKey()), path + history);
            assertEquals(signingAuthority(), own.authority(), path + history);
            assertEquals(role.equals("user") ? null : text, installed.get(path), path + history);
        }
    }

    private void checkPort(String files, boolean peerPort) throws GeneralSecurityException {
        CertificateFactory parser = CertificateFactory.getInstance("X.509");
        var trust = new PKIXParameters(parser.generateCertificates(open(files + ".pem")).stream()
                .map(authority -> new TrustAnchor((X509Certificate) authority, null))
                .collect(Collectors.toSet()));
        trust.setRevocationEnabled(false);
        trust.setDate(Date.from(runner().now().minusSeconds(1)));
        var list = (X509CRL) parser.generateCRL(open(files + ".crl"));
        for (Issued one : issued.values()) {
            boolean admitted =
                    list.getRevokedCertificate(one.certificate().getSerialNumber()) == null;
            try {
                CertPathValidator.getInstance("PKIX")
                        .validate(parser.generateCertPath(List.of(one.certificate())), trust);
            } catch (CertPathValidatorException refused) {
                admitted = false;
            }
            assertEquals(modelAdmits(one, peerPort), admitted,
                    () -> one.owner() + " " + one.role() + " at " + files + " after " + history);
        }
    }

    private InputStream open(String path) {
        return new ByteArrayInputStream(installed.get(path).getBytes(StandardCharsets.UTF_8));
    }
}
