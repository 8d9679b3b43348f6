package kv.shell.render;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Pattern;
import kv.api.json.JsonOutput;
import kv.api.text.TextBuffer;

/// Prints records as a list of mappings in YAML. JSON values are also YAML, except for some
/// characters.
final class YamlRecords {

    /// What JSON leaves as it is, but YAML forbids, or reads as a line break or a byte order mark.
    private static final Pattern NOT_YAML =
            Pattern.compile("[\\x7f-\\x9f\\x{feff}\\x{fffe}\\x{ffff}]");

    private final PrintStream out;
    private final TextBuffer text = new TextBuffer(JsonText.BEGIN_BYTES);
    private final JsonOutput json = JsonOutput.inPieces(JsonText.BEGIN_BYTES, this::printPiece);

    YamlRecords(PrintStream out) {
        this.out = out;
    }

    void print(Map<String, Object> record) {
        String indent = "- ";
        for (Map.Entry<String, Object> field : record.entrySet()) {
            text.append(indent).append(field.getKey()).append(':').append(' ');
            add(JsonText.add(json, field.getValue()).endLine().take());
            indent = "  ";
        }
        text.append(record.isEmpty() ? "- \n" : "").moveTo(out);
    }

    private void printPiece(byte[] piece) {
        add(piece);
        text.moveTo(out);
    }

    private void add(byte[] piece) {
        if (GoText.isBelowDelete(piece)) {
            text.append(piece);
        } else {
            text.append(NOT_YAML.matcher(new String(piece, StandardCharsets.UTF_8)).replaceAll(
                    found -> "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0))));
        }
    }
}
