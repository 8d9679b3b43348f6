package kv.server.flags;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kv.api.process.ProcessUser;
import kv.api.report.TrustReport;
import kv.api.text.NameSuggestion;
import kv.member.config.RefusedStart;
import kv.server.flags.ConfigFile.Place;
import kv.server.flags.table.FileKeys;
import kv.server.flags.table.Flag;
import kv.server.flags.table.FlagTable;
import kv.server.flags.table.FlagType;
import kv.server.flags.table.FormerFlags;
import kv.server.flags.text.BadValue;
import kv.server.flags.yaml.BadYaml;
import kv.server.flags.yaml.Node;
import kv.server.flags.yaml.YamlFile;

/// Reads a configuration file with etcd's keys. An error names the file, the line and the key.
/// Unknown keys and keys without a value are ignored, as in etcd, but with a warning, unless
/// that drops a protection.
final class FileReader {

    private static final int MAX_BYTES = 1 << 20;

    private final String path;
    private final List<Notice> notices;
    private final Map<String, String> values = new LinkedHashMap<>();
    private final Map<String, List<String>> lists = new LinkedHashMap<>();
    private final Map<String, Place> places = new LinkedHashMap<>();
    private final List<UnknownKey> misplaced = new ArrayList<>();

    private record UnknownKey(Place place, Flag meant, String value) {
    }

    private FileReader(String path, List<Notice> notices) {
        this.path = path;
        this.notices = notices;
    }

    /// Reads a file.
    ///
    /// @param notices receives the warnings
    /// @throws RefusedStart if the file cannot be read or a value has the wrong type
    static ConfigFile read(String path, List<Notice> notices) {
        var reader = new FileReader(path, notices);
        byte[] bytes = reader.bytes();
        try {
            reader.add("", YamlFile.read(bytes));
        } catch (BadYaml e) {
            throw reader.refused(e.line(), e.getMessage());
        }
        var file = new ConfigFile(
                path, reader.values, reader.lists, reader.places, TrustReport.digest(bytes));
        reader.misplaced.forEach(key -> new IgnoredProtection(file).check(key.meant(), key.value(),
                path + ", line " + key.place().line() + ": unknown key " + key.place().key()));
        return file;
    }

    private byte[] bytes() {
        try (InputStream file = Files.newInputStream(Path.of(path))) {
            byte[] bytes = file.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw RefusedStart.because(BadValue.REFUSAL, path + ": larger than a megabyte")
                        .advise("check that --config-file names a configuration file");
            }
            return bytes;
        } catch (IOException e) {
            String reason = switch (e) {
                case NoSuchFileException missing -> "open " + path + ": no such file or directory";
                case AccessDeniedException denied -> "open " + path + ": permission denied";
                default -> "read " + path + ": " + (Files.isDirectory(Path.of(path))
                        ? "is a directory" : e.getMessage());
            };
            throw RefusedStart.because(BadValue.REFUSAL, reason)
                    .advise(e instanceof AccessDeniedException
                            ? "make the file readable for user " + ProcessUser.describe()
                            : "check --config-file, or ETCD_CONFIG_FILE");
        }
    }

    private void add(String prefix, Node.Section section) {
        for (Node.Entry entry : section.entries()) {
            String key = prefix + entry.key().toLowerCase(Locale.ROOT);
            Optional<Flag> flag = FileKeys.flag(key);
            if (FileKeys.SECTIONS.contains(key)) {
                addSection(key, entry);
            } else if (flag.isPresent()) {
                set(flag.get(), new Place(entry.line(), key), entry.value());
            } else {
                warnOfUnknown(new Place(entry.line(), key), entry.value());
            }
        }
    }

    private void addSection(String key, Node.Entry entry) {
        switch (entry.value()) {
            case Node.Section section -> add(key + ".", section);
            case Node.Scalar scalar when scalar.kind() == Node.Kind.EMPTY ->
                    notices.add(warning("section without keys", new Place(entry.line(), key)));
            default -> throw refused(entry.line(), key
                    + " must be a section: indented \"key: value\" lines below it");
        }
    }

    private void warnOfUnknown(Place place, Node value) {
        // Unlike the other TLS files, revocation lists are outside the sections.
        String meant = place.key()
                .replaceFirst("^(client|peer)-transport-security\\..*crl.*", "$1-crl-file");
        String name = meant.substring(meant.lastIndexOf('.') + 1);
        String known = FlagTable.find(name).map(flag -> FileKeys.of(name))
                .filter(key -> !key.equals(place.key()))
                .or(() -> NameSuggestion.closest(place.key(), Stream.concat(
                        FlagTable.all().stream().map(Flag::name).filter(flag ->
                                FileKeys.flag(flag).isPresent()),
                        FileKeys.inAnySection().stream()).toList()))
                .orElse("");
        Notice warning = warning("ignored an unknown key in the configuration file", place);
        List<Object> fields = new ArrayList<>(warning.fields());
        if (!known.isEmpty()) {
            fields.addAll(List.of("did-you-mean", known));
            FileKeys.flag(known).ifPresent(flag ->
                    misplaced.add(new UnknownKey(place, flag, describe(value))));
        }
        notices.add(new Notice(warning.level(), warning.message(), fields));
    }

    /// Empty for a key without a value.
    private static String describe(Node value) {
        return switch (value) {
            case Node.Scalar scalar -> scalar.kind() == Node.Kind.EMPTY ? "" : scalar.text();
            case Node.Items list when list.items().isEmpty() -> "";
            default -> "several values";
        };
    }

    private Notice warning(String message, Place place) {
        return Notice.warn(message, "path", path, "line", place.line(), "key", place.key());
    }

    private void set(Flag flag, Place place, Node value) {
        if (value instanceof Node.Scalar scalar && scalar.kind() == Node.Kind.EMPTY) {
            return;
        }
        String name = FormerFlags.RENAMED.getOrDefault(flag.name(), flag.name());
        Place other = places.put(name, place);
        if (other != null) {
            notices.add(warning("the configuration file sets this twice; the last value counts",
                    place));
        }
        values.remove(name);
        lists.remove(name);
        var typed = new FileValue(flag, place.key(), value);
        try {
            if (typed.isList()) {
                List<String> items = typed.items();
                if (!items.isEmpty()) {
                    lists.put(name, items);
                    values.put(name, String.join(",", items));
                }
            } else {
                typed.text().ifPresent(text -> values.put(name, text));
            }
            if (typed.lacksUnit()) {
                notices.add(warning("a duration in the configuration file is less than a"
                        + " millisecond, because a number means nanoseconds", place));
            }
        } catch (BadYaml e) {
            throw refused(e.line(), e.getMessage());
        } catch (BadValue e) {
            boolean urls = flag.type() == FlagType.URLS || flag.type() == FlagType.ORIGINS;
            throw RefusedStart.because(urls ? "unexpected error setting up " + name
                    : BadValue.REFUSAL, e.getMessage())
                    .advise("see " + path + ": " + place.key() + " in line " + place.line());
        }
    }

    private RefusedStart refused(int line, String reason) {
        return RefusedStart.because(BadValue.REFUSAL, path + ", line " + line + ": " + reason)
                .advise("correct the configuration file");
    }
}
