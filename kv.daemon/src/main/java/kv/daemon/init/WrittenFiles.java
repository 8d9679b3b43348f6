package kv.daemon.init;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import kv.api.process.DurableFile;

/// The part of the description that tells generated files from edits by hand. It overwrites only
/// what it has written itself.
final class WrittenFiles {

    private static final int CHECKSUM_BYTES = 12;
    private static final String SAME_AS = "same as ";

    /// A command whose change is saved in the description, but perhaps not yet in all files.
    ///
    /// @param steps what it tells the operator when it has finished
    record Unfinished(String command, String steps) {
    }

    /// The checksums of the generated texts as of the last finished command, by path.
    private Map<String, String> files = new TreeMap<>();
    /// The checksums of the settings whose change needs a restart, by member. Also has the entries
    /// of [#recordSameSettings], because kvd 0.7.0 would refuse a description with another field.
    private Map<String, String> settings = new TreeMap<>();
    private Unfinished unfinished;

    Optional<Unfinished> unfinished() {
        return Optional.ofNullable(unfinished);
    }

    void setUnfinished(Optional<Unfinished> command) {
        unfinished = command.orElse(null);
    }

    /// @return whether the text differs from the one that was recorded before
    boolean record(String path, String text) {
        return !checksum(text).equals(files.put(path, checksum(text)));
    }

    void recordSettings(String member, String text) {
        settings.put(member, checksum(text));
    }

    /// Notes that a configuration file has changed only in lines that count at the first start.
    void recordSameSettings(String formerDigest, String digest) {
        if (!formerDigest.equals(digest)) {
            String earlier = settings.remove(SAME_AS + formerDigest);
            settings.put(SAME_AS + digest, formerDigest + (earlier == null ? "" : " " + earlier));
        }
    }

    /// Whether a member that has started with one configuration file must restart for another.
    boolean needsRestart(String digestAtStart, String digest) {
        return !digestAtStart.equals(digest)
                && !settings.getOrDefault(SAME_AS + digest, "").contains(digestAtStart);
    }

    boolean hadOtherSettings(String member, String text) {
        return settings.containsKey(member) && !settings.get(member).equals(checksum(text));
    }

    Set<String> paths() {
        return files.keySet();
    }

    /// Whether the generated text has changed, or the file is missing.
    boolean isOutdated(Path root, String path, String text) {
        return !checksum(text).equals(files.get(path)) || !Files.exists(root.resolve(path));
    }

    /// Brings a file up to date. If that would undo an edit, it writes `NAME.new` instead.
    void update(Path root, String path, String text) throws IOException {
        Path file = root.resolve(path);
        Path aside = root.resolve(path + ".new");
        String former = files.get(path);
        boolean missing = !Files.exists(file);
        if (!record(path, text) && !missing) {
            return;
        }
        Optional<String> added = missing ? Optional.of("") : addedLines(file, former, text);
        if (checksum(read(aside)).equals(former)) {
            Files.delete(aside);
        }
        DurableFile.createFolder(file.getParent());
        DurableFile.write(added.isPresent() ? file : aside, permissions(path),
                text + added.orElse(""));
    }

    /// Deletes a file that is no longer generated, unless it was edited, and its folder if empty.
    void delete(Path root, String path) throws IOException {
        Path file = root.resolve(path);
        if (checksum(read(file)).equals(files.remove(path))) {
            Files.delete(file);
            if (ClusterFolder.entries(file.getParent()).isEmpty()) {
                Files.delete(file.getParent());
            }
        }
    }

    /// The text of a file; empty if it is missing.
    static String read(Path file) throws IOException {
        return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                : "";
    }

    /// Finds the lines that were added at the end of a configuration file.
    ///
    /// @return empty if the file was edited in another way, or a line overrides the new text
    private static Optional<String> addedLines(Path file, String formerChecksum, String text)
            throws IOException {
        String present = read(file);
        for (int end = present.length(); end > 0; end = present.lastIndexOf('\n', end - 2) + 1) {
            String start = present.substring(0, end);
            if (start.equals(text) || checksum(start).equals(formerChecksum)) {
                return Optional.of(present.substring(end)).filter(added -> added.isEmpty()
                        || file.toString().endsWith(".yml")
                                && Collections.disjoint(keys(added), keys(text)));
            }
        }
        return Optional.empty();
    }

    private static List<String> keys(String yaml) {
        return Pattern.compile("(?m)^[\"']?([\\w-]+)").matcher(yaml.toLowerCase(Locale.ROOT))
                .results().map(key -> key.group(1)).toList();
    }

    private static String permissions(String path) {
        if (path.endsWith(".key")) {
            return DurableFile.PRIVATE;
        }
        return path.matches(".*\\.(pem|crl|yml)") ? DurableFile.PUBLIC : "rwxr-xr-x";
    }

    static String checksum(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256")
                    .digest(text.getBytes(StandardCharsets.UTF_8)), 0, CHECKSUM_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
