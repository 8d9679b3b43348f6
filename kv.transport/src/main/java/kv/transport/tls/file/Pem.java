package kv.transport.tls.file;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.api.text.TextFileReader;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/// One block of a PEM file (RFC 7468), such as a certificate. As in Go, its first and last line
/// must begin in the first column, and a block with anything but base64 is skipped like the text
/// between blocks. So a block can be commented out. Bouncy Castle's reader does not find blocks by
/// these rules.
///
/// @param label type of the content, such as `CERTIFICATE`
/// @param bytes the decoded content, in DER
record Pem(String label, byte[] bytes) {

    private static final Pattern BLOCK = Pattern.compile("(?dm)^-----BEGIN (?<label>.*)-----"
            + "[ \\t]*\\r?\\n(?<headers>(?:(?!-----BEGIN )[^:\\n]*+:.*\\n)*+)"
            + "(?<base64>[A-Za-z0-9+/= \\t\\r\\n]*+)"
            + "^-----END \\k<label>-----[ \\t]*\\r?$");
    private static final Pattern BOUNDARY = Pattern.compile("(?dm)^(?!#).*-----(BEGIN|END)");
    private static final Pattern TEXT = Pattern.compile("(?dm)^(?!#).*\\S");
    private static final Pattern MARGIN = Pattern.compile("(?dm)^(\\xEF\\xBB\\xBF)?[ \\t]*");
    private static final Pattern MARKED = Pattern.compile("(?dm)^\\xEF\\xBB\\xBF-----BEGIN");
    private static final System.Logger LOG = System.getLogger(Pem.class.getName());
    private static final int BASE64_GROUP = 4;

    /// Reads all blocks of a file.
    ///
    /// @throws BadTlsFile if the file cannot be read
    static List<Pem> read(TlsFile file) throws BadTlsFile {
        byte[] content = content(file);
        if (MARKED.matcher(new String(content, StandardCharsets.ISO_8859_1)).find()) {
            LOG.log(System.Logger.Level.WARNING, "skipped a PEM block after a byte order mark in "
                    + file.path() + ": save the file as UTF-8 without the mark");
        }
        return parse(content);
    }

    /// Like [#read], for a file in which no block may be missed. Text may precede a block, and
    /// lines that begin with `#` may be anywhere. If no block begins in the first column,
    /// indentation and byte order marks are ignored.
    ///
    /// @throws BadTlsFile also if a block is malformed, or the file ends before a further one
    static List<Pem> readWhole(TlsFile file) throws BadTlsFile {
        byte[] content = content(file);
        String found = new String(content, StandardCharsets.ISO_8859_1);
        String pem = BLOCK.matcher(found).find() ? found : MARGIN.matcher(found).replaceAll("");
        String[] between = BLOCK.split(pem, -1);
        if (between.length == 1) {
            return parse(content); // no PEM
        }
        List<Pem> blocks = parse(pem.getBytes(StandardCharsets.ISO_8859_1));
        boolean undecoded = blocks.getFirst().label.isEmpty() || blocks.size() < between.length - 1;
        if (undecoded || Arrays.stream(between).anyMatch(text -> BOUNDARY.matcher(text).find())
                || TEXT.matcher(between[between.length - 1]).find()) {
            throw new BadTlsFile(file, "has an incomplete or malformed PEM block, or text after the"
                    + " last one");
        }
        return blocks;
    }

    static byte[] content(TlsFile file) throws BadTlsFile {
        try {
            return Files.readAllBytes(file.path());
        } catch (NoSuchFileException e) {
            throw new BadTlsFile(file, "no such file");
        } catch (IOException e) {
            throw (BadTlsFile) new BadTlsFile(file, "cannot be read: " + e).initCause(e);
        }
    }

    /// Finds the blocks. Content without any may be DER, and is returned as one block with an empty
    /// label. The label of a block with an encryption header begins with `ENCRYPTED`.
    static List<Pem> parse(byte[] content) {
        List<Pem> blocks = new ArrayList<>();
        Matcher block = BLOCK.matcher(new String(content, StandardCharsets.ISO_8859_1));
        while (block.find()) {
            String label = (block.group("headers").contains("ENCRYPTED") ? "ENCRYPTED " : "")
                    + block.group("label");
            decoded(block.group("base64").replaceAll("\\s", ""))
                    .ifPresent(bytes -> blocks.add(new Pem(label, bytes)));
        }
        return blocks.isEmpty() ? List.of(new Pem("", content)) : blocks;
    }

    /// Like [#parse], for a key, which may be in any encoding of [TextFileReader]. Certificates may
    /// not: a bundle's block after a byte order mark is skipped, as in Go, so an authority would
    /// lose its trust when a second one is appended.
    static List<Pem> parseKey(byte[] content) {
        List<Pem> exact = parse(content);
        return exact.getFirst().label.isEmpty() ? parseSaved(content).orElse(exact) : exact;
    }

    private static Optional<List<Pem>> parseSaved(byte[] content) {
        return Optional.of(parse(TextFileReader.decode(content).getBytes(StandardCharsets.UTF_8)))
                .filter(blocks -> !blocks.getFirst().label.isEmpty());
    }

    private static Optional<byte[]> decoded(String base64) {
        try {
            return Optional.of(base64).filter(text -> text.length() % BASE64_GROUP == 0)
                    .map(Base64.getDecoder()::decode);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// The message for a file that lacks something, with a hint if it only looks like PEM.
    static String lacks(List<Pem> blocks, String what) {
        Pem first = blocks.getFirst();
        String text = first.label.isEmpty()
                ? new String(first.bytes, StandardCharsets.ISO_8859_1) : "";
        boolean skipped = text.replace("\0", "").contains("-----BEGIN");
        if (skipped && (text.contains("\0") || parseSaved(first.bytes).isPresent())) {
            return "holds no " + what + ": save it as UTF-8 without a byte order mark";
        }
        return "holds no " + what + (skipped ? ": a PEM block must be complete, in base64, and have"
                + " nothing before -----BEGIN in its line" : "");
    }

    /// Formats the block as PEM text.
    String text() {
        var text = new StringWriter();
        try (var writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(label, bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
