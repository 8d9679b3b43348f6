package kv.server.flags.yaml;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kv.api.text.TextFileReader;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/// The content of a YAML file. Stateless.
public final class YamlFile {

    private static final int SHOWN = 40;
    private static final char NO_BREAK_SPACE = '\u00A0';

    private YamlFile() {
    }

    /// Parses the first document of a file. A file without a document has no entries.
    ///
    /// @param bytes the whole file; its size must be limited by the caller
    /// @throws BadYaml if the file is not valid, or its first document is not a mapping
    public static Node.Section read(byte[] bytes) {
        String text = text(bytes);
        Node root;
        try {
            // One buffer for all, because the reader copies a long token with each refill.
            LoadSettings settings = LoadSettings.builder().setCodePointLimit(bytes.length + 1)
                    .setBufferSize(text.length() + 1).build();
            root = new YamlTree(new ParserImpl(settings, new StreamReader(settings, text)))
                    .read().orElse(new Node.Section(1, List.of()));
        } catch (MarkedYamlEngineException e) {
            throw explained(text, e);
        } catch (ReaderException e) {
            throw new BadYaml(lineAt(text, e.getPosition()), "the character U+"
                    + String.format(Locale.ROOT, "%04X", e.getCodePoint()) + " is not allowed");
        } catch (YamlEngineException e) {
            throw new BadYaml(1, e.getMessage());
        }
        return switch (root) {
            case Node.Section section -> section;
            case Node.Scalar(int line, Node.Kind kind, String none)
                    when kind == Node.Kind.EMPTY -> new Node.Section(line, List.of());
            default -> throw new BadYaml(root.line(), "the file must consist of \"key: value\" "
                    + "lines, not of " + (root instanceof Node.Items ? "a list" : "text")
                    + (text.indexOf(NO_BREAK_SPACE) < 0 ? ""
                    : "; it contains no-break spaces: replace them by ordinary ones"));
        };
    }

    /// Creates the error for invalid YAML. It contains the line where the faulty value begins,
    /// because the parser notices a missing quote or bracket only at the end of the file.
    private static BadYaml explained(String text, MarkedYamlEngineException e) {
        List<String> lines = text.lines().toList();
        int noticed = line(e.getProblemMark(), lines);
        int begun = e.getContextMark().isEmpty() ? noticed : line(e.getContextMark(), lines);
        int named = noticed >= lines.size() ? begun : noticed;
        while (named > 1 && lines.get(named - 1).isBlank()) {
            named--;
        }
        String key = lines.isEmpty() ? "" : key(lines.get(named - 1));
        return new BadYaml(named, (key.isEmpty() ? "" : key + ": ") + e.getProblem()
                + (e.getContext() == null ? "" : " " + e.getContext()));
    }

    private static int line(Optional<Mark> mark, List<String> lines) {
        return Math.clamp(mark.map(Mark::getLine).orElse(0) + 1, 1, Math.max(1, lines.size()));
    }

    /// Returns the key in a line, without the value, which may be a password.
    private static String key(String line) {
        String key = line.replaceFirst(":.*", "").strip();
        return key.length() > SHOWN ? key.substring(0, SHOWN) + "…" : key;
    }

    private static int lineAt(String text, int position) {
        String before = text.substring(0, Math.min(position, text.length()));
        return (int) before.chars().filter(character -> character == '\n').count() + 1;
    }

    private static String text(byte[] bytes) {
        String text = TextFileReader.decode(bytes);
        if (TextFileReader.hasInvalidBytes(text)) {
            long intact =
                    text.lines().takeWhile(line -> !TextFileReader.hasInvalidBytes(line)).count();
            throw new BadYaml((int) intact + 1, "the text is not in UTF-8; save the file as UTF-8");
        }
        return text;
    }
}
