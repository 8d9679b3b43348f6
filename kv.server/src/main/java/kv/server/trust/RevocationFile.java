package kv.server.trust;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.member.log.Log;
import kv.store.file.BrokenStore;
import kv.store.file.FileAccess;
import kv.store.file.StoreFile;
import kv.transport.tls.file.RevokedCertificates;
import kv.transport.tls.file.RevokedCertificates.Issuer;

/// The file `member/revocations`. Each line is `NAME:KEY PORT SERIAL`, with the digests of an
/// [Issuer] and a serial number in hexadecimal. Releases up to 0.10 wrote only `PORT SERIAL`, and
/// find that at the end of a longer line. The present lists apply without the file, so no fault of
/// the file stops a member. One thread at a time.
record RevocationFile(FileAccess files, Path path) {

    private static final Log LOG = Log.of(RevocationFile.class);
    private static final Pattern LINE = Pattern.compile("(?:(?<name>[0-9a-f]{24}):"
            + "(?<key>[0-9a-f]{24}|) )?(?<port>client|peer) (?<serial>-?[0-9a-f]{1,256})\n");
    /// Enough for 300,000 serial numbers of the longest valid size.
    private static final int MAX_BYTES = 32 << 20;

    /// @param byPort the certificates of the intact lines
    record Content(Map<String, RevokedCertificates> byPort, boolean hasDamagedLines) {
    }

    Content read() {
        Map<String, Map<Issuer, Set<BigInteger>>> found = new TreeMap<>();
        String text = readText();
        int validChars = 0;
        Matcher line = LINE.matcher(text);
        while (line.find()) {
            Issuer issuer = line.group("name") == null
                    ? Issuer.UNKNOWN : new Issuer(line.group("name"), line.group("key"));
            found.computeIfAbsent(line.group("port"), port -> new HashMap<>())
                    .computeIfAbsent(issuer, absent -> new HashSet<>())
                    .add(new BigInteger(line.group("serial"), 16));
            validChars += line.group().length();
        }
        if (validChars < text.length()) {
            warnOfDamage("some lines are damaged");
        }
        Map<String, RevokedCertificates> byPort = new TreeMap<>();
        found.forEach((port, serials) -> byPort.put(port, RevokedCertificates.of(serials)));
        return new Content(byPort, validChars < text.length());
    }

    private String readText() {
        if (!files.exists(path)) {
            return "";
        }
        try (StoreFile file = files.open(path, FileAccess.OpenMode.READ)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.sizeBytes(), MAX_BYTES));
            file.read(bytes, 0);
            return new String(bytes.array(), StandardCharsets.ISO_8859_1);
        } catch (IOException | BrokenStore e) {
            warnOfDamage(e.toString());
            return "";
        }
    }

    private void warnOfDamage(String error) {
        LOG.warn("cannot read all earlier revocations, so an older revocation list may go"
                + " unnoticed", "path", path, "error", error,
                "next-step", "check that this member has the newest revocation lists");
    }

    /// Replaces the file.
    ///
    /// @return false after a failure, which is logged
    boolean write(Map<String, RevokedCertificates> byPort) {
        var text = new StringBuilder();
        byPort.forEach((port, revoked) -> revoked.byIssuer().forEach((issuer, serials) -> {
            String start = issuer.equals(Issuer.UNKNOWN)
                    ? port : issuer.name() + ":" + issuer.key() + " " + port;
            serials.stream().sorted().forEach(serial ->
                    text.append(start).append(' ').append(serial.toString(16)).append('\n'));
        }));
        try {
            files.replaceText(path, text.toString());
            return true;
        } catch (IOException | BrokenStore e) {
            LOG.warn("cannot save the revocations, so an older revocation list may go unnoticed"
                    + " after a restart", "path", path, "error", e.toString(),
                    "next-step", "make the file writable, and touch the revocation list");
            return false;
        }
    }
}
