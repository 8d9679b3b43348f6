package kv.integration.wire;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Compares a response with the recorded one. The recording lists fields that differ between any
/// two runs, numbers with a tolerance, and arrays without a defined order.
public final class Differences {

    private static final int SHOWN_CHARACTERS = 200;
    private static final List<String> OBSERVED = List.of("resp", "err", "recv", "end", "answer");

    private static final Pattern PLACE = Pattern.compile(":? \\(line \\d+:\\d+\\):");
    private static final Pattern MALFORMED = Pattern.compile("invalid character");
    private static final Pattern KEYS_ONLY = Pattern.compile("keys_only|keysOnly");

    private final String scenario;
    private final List<String> everywhere;
    private final Saved saved;

    private Differences(String scenario, List<String> everywhere, Saved saved) {
        this.scenario = scenario;
        this.everywhere = everywhere;
        this.saved = saved;
    }

    /// Reads the rules from the head of a recording.
    ///
    /// @param saved values in the recording that depend on earlier responses
    public static Differences of(String scenario, JsonObject head, Saved saved) {
        return new Differences(scenario, texts(head, "volatile"), saved);
    }

    /// Returns the first difference between a recorded step and a response; empty if there is none.
    public Optional<String> find(JsonObject step, JsonObject answer) {
        List<String> volatiles = new ArrayList<>(everywhere);
        volatiles.addAll(texts(step, "volatile"));
        Step masks = new Step(volatiles, texts(step, "unordered"), saved,
                KEYS_ONLY.matcher(step.toString()).find());
        for (String part : OBSERVED) {
            Optional<String> found = masks.differ(
                    part, masks.comparable(part, step), masks.comparable(part, answer));
            if (found.isPresent()) {
                return Optional.of("\n" + scenario + " step " + step.get("n") + " "
                        + Stream.of("rpc", "http", "stream").filter(step::has).findFirst()
                                .map(step::get).orElseThrow().getAsString()
                        + ": " + found.get() + errors(step, answer));
            }
        }
        return Optional.empty();
    }

    /// Describes an error that occurs in only one of the two: the recording or the response.
    private static String errors(JsonObject step, JsonObject answer) {
        return step.has("err") == answer.has("err") ? ""
                : ", recorded error " + step.get("err") + ", got error " + answer.get("err");
    }

    private static List<String> texts(JsonObject from, String name) {
        List<String> texts = new ArrayList<>();
        if (from.has(name)) {
            from.getAsJsonArray(name).forEach(text -> texts.add(text.getAsString()));
        }
        return texts;
    }

    /// The rules for one step.
    ///
    /// @param keysOnly whether it asks for keys without values, whose leases etcd 3.7.1 omits
    private record Step(
            List<String> volatiles, List<String> unordered, Saved saved, boolean keysOnly) {

        JsonElement comparable(String part, JsonObject from) {
            return part.equals("answer")
                    ? RecordedHttp.comparable(from.get(part), unordered.contains("lines"))
                    : from.get(part);
        }

        Optional<String> differ(String path, JsonElement expected, JsonElement got) {
            if (masked(path, expected, got) || expected == null && got == null) {
                return Optional.empty();
            }
            if (expected == null || got == null) {
                return difference(path, expected, got);
            }
            if (expected.isJsonObject() && got.isJsonObject()) {
                return differ(path, expected.getAsJsonObject(), got.getAsJsonObject());
            }
            if (expected.isJsonArray() && got.isJsonArray()) {
                return differ(path, expected.getAsJsonArray(), got.getAsJsonArray());
            }
            return equal(expected, got) ? Optional.empty() : difference(path, expected, got);
        }

        private Optional<String> differ(String path, JsonObject expected, JsonObject got) {
            Set<String> names = new TreeSet<>(expected.keySet());
            names.addAll(got.keySet());
            if (keysOnly && expected.has("key") && !expected.has("value")) {
                names.removeIf(name -> name.equals("lease") && !expected.has(name));
            }
            return names.stream()
                    .map(name -> differ(path + "." + name, expected.get(name), got.get(name)))
                    .flatMap(Optional::stream).findFirst();
        }

        private Optional<String> differ(String path, JsonArray expected, JsonArray got) {
            if (expected.size() != got.size()) {
                return difference(path, expected, got);
            }
            List<JsonElement> ours = got.asList();
            List<JsonElement> theirs = expected.asList();
            if (unordered.stream().anyMatch(suffix -> endsWith(path, suffix))) {
                ours = sorted(ours);
                theirs = sorted(theirs);
            }
            for (int i = 0; i < theirs.size(); i++) {
                Optional<String> found = differ(path, theirs.get(i), ours.get(i));
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        }

        private boolean masked(String path, JsonElement expected, JsonElement got) {
            for (String mask : volatiles) {
                String[] parts = mask.split("~");
                if (endsWith(path, parts[0])) {
                    return parts.length == 1 || near(expected, got, Long.parseLong(parts[1]));
                }
            }
            return false;
        }

        private static boolean near(JsonElement expected, JsonElement got, long within) {
            return expected != null && got != null
                    && Math.abs(expected.getAsLong() - got.getAsLong()) <= within;
        }

        private static boolean endsWith(String path, String suffix) {
            return ("." + path).endsWith("." + suffix);
        }

        private static List<JsonElement> sorted(List<JsonElement> elements) {
            return elements.stream().sorted(Comparator.comparing(JsonElement::toString)).toList();
        }

        /// Whether a recorded value and a value in a response are equal. Very long values are
        /// recorded as length and hash. Go's protobuf randomly uses no-break spaces in error texts.
        /// Its errors for malformed JSON, and the position in them, are not compared.
        private boolean equal(JsonElement expected, JsonElement got) {
            if (expected.equals(got)) {
                return true;
            }
            if (!expected.isJsonPrimitive() || !got.isJsonPrimitive()) {
                return false;
            }
            String recorded = expected.getAsString();
            if (saved.same(recorded, got.getAsString())) {
                return true;
            }
            if (recorded.startsWith("$long(")) {
                return recorded.equals(summary(got.getAsString()));
            }
            String text = PLACE.matcher(recorded.replace('\u00a0', ' ')).replaceFirst(":");
            return text.equals(got.getAsString())
                    || MALFORMED.matcher(text).lookingAt() && got.getAsString()
                            .startsWith("invalid JSON");
        }

        private static String summary(String base64) {
            byte[] bytes = Base64.getDecoder().decode(base64);
            try {
                byte[] hash = MessageDigest.getInstance("SHA-256").digest(bytes);
                return "$long(" + bytes.length + " bytes, sha256 "
                        + HexFormat.of().formatHex(hash) + ")";
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException(e);
            }
        }

        private static Optional<String> difference(
                String path, JsonElement expected, JsonElement got) {
            return Optional.of(path + ": recorded " + shown(expected) + ", got " + shown(got));
        }

        private static String shown(JsonElement element) {
            String text = String.valueOf(element);
            return text.length() <= SHOWN_CHARACTERS
                    ? text : text.substring(0, SHOWN_CHARACTERS) + "…";
        }
    }
}
