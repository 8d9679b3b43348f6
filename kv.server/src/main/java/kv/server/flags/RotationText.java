package kv.server.flags;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import kv.member.config.LogRotation;
import kv.member.config.RefusedStart;
import kv.server.flags.text.BadValue;

/// Reads `--enable-log-rotation` and `--log-rotation-config-json`.
final class RotationText {

    private static final List<String> STREAMS = List.of("default", "stderr", "stdout");
    private static final long DEFAULT_MEGABYTES = 100;
    private static final int BYTES_PER_MEGABYTE_SHIFT = 20;

    private RotationText() {
    }

    /// Parses the settings of log rotation; empty if it is off.
    ///
    /// @throws RefusedStart if the log does not go to exactly one file, or the JSON text is invalid
    static Optional<LogRotation> parse(FlagValues values) {
        if (!values.flag("enable-log-rotation")) {
            return Optional.empty();
        }
        long files = values.words("log-outputs").stream()
                .filter(output -> !STREAMS.contains(output)).count();
        if (files != 1) {
            throw refused("--log-outputs requires a single file path when "
                    + "--log-rotate-config-json is defined");
        }
        try {
            return Optional.of(rotation(members(values.text("log-rotation-config-json"))));
        } catch (NumberFormatException | UnsupportedOperationException e) {
            throw refused("invalid log rotation config: " + e.getMessage())
                    .advise("give maxsize in megabytes and maxage in days, such as"
                            + " {\"maxsize\": 100, \"maxage\": 7}");
        } catch (RuntimeException e) { // Gson has many kinds
            throw refused("improperly formatted log rotation config: " + e.getMessage());
        }
    }

    /// The fields of a JSON object. Their names are case-insensitive, as in Go.
    private static Map<String, JsonElement> members(String text) {
        Map<String, JsonElement> members = new HashMap<>();
        JsonParser.parseString(text).getAsJsonObject().asMap().forEach(
                (name, value) -> members.put(name.toLowerCase(Locale.ROOT), value));
        return members;
    }

    private static LogRotation rotation(Map<String, JsonElement> members) {
        long megabytes = number(members, "maxsize");
        return new LogRotation(
                (megabytes == 0 ? DEFAULT_MEGABYTES : megabytes) << BYTES_PER_MEGABYTE_SHIFT,
                number(members, "maxage"),
                number(members, "maxbackups"),
                flag(members, "localtime"),
                flag(members, "compress"));
    }

    private static int number(Map<String, JsonElement> members, String name) {
        JsonElement value = members.get(name);
        int number = value == null ? 0 : Integer.parseInt(value.toString());
        if (number < 0) {
            throw new NumberFormatException(name + " is negative");
        }
        return number;
    }

    private static boolean flag(Map<String, JsonElement> members, String name) {
        JsonElement value = members.get(name);
        return value != null && value.getAsJsonPrimitive().getAsBoolean();
    }

    private static RefusedStart refused(String reason) {
        return RefusedStart.because(BadValue.REFUSAL, reason);
    }
}
