package kv.server.trust;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.member.log.Log;
import kv.store.file.BrokenStore;
import kv.store.file.FileAccess;
import kv.store.file.StoreFile;

/// The file `member/revocations`. Each line has the name of a port and a serial number in
/// hexadecimal. The file only serves warnings, so no fault of the file stops a member. One thread
/// at a time.
record RevocationFile(FileAccess files, Path path) {

    private static final Log LOG = Log.of(RevocationFile.class);
    private static final Pattern LINE = Pattern.compile("(client|peer) (-?[0-9a-f]{1,256})\n");
    /// Enough for 300,000 serial numbers of the longest valid size.
    private static final int MAX_BYTES = 16 << 20;

    /// Reads the serial numbers by port, and skips damaged lines.
    Map<String, Set<BigInteger>> read() {
        Map<String, Set<BigInteger>> serials = new TreeMap<>();
        String text = readText();
        int validChars = 0;
        Matcher line = LINE.matcher(text);
        while (line.find()) {
            serials.computeIfAbsent(line.group(1), port -> new HashSet<>())
                    .add(new BigInteger(line.group(2), 16));
            validChars += line.group().length();
        }
        if (validChars < text.length()) {
            warnOfDamage("some lines are damaged");
            write(serials);
        }
        return serials;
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
    boolean write(Map<String, Set<BigInteger>> serials) {
        var text = new StringBuilder();
        for (Map.Entry<String, Set<BigInteger>> port : serials.entrySet()) {
            for (BigInteger serial : new TreeSet<>(port.getValue())) {
                text.append(port.getKey()).append(' ').append(serial.toString(16)).append('\n');
            }
        }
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
