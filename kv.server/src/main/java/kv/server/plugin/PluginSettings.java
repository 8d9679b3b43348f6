package kv.server.plugin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import kv.api.spi.plugin.Setting;
import kv.member.config.RefusedStart;

/// The settings of one plugin. Immutable.
///
/// @param pluginName the plugin's name
/// @param declared the settings that the plugin declares
/// @param givenValues the operator's values, by key
record PluginSettings(String pluginName, List<Setting<?>> declared,
        Map<String, String> givenValues) {

    /// The reason to leave the plugin out, if it has a required setting and no setting at all is
    /// given.
    Optional<String> unconfiguredReason() {
        return declared.stream()
                .filter(setting -> givenValues.isEmpty() && setting.defaultText().isEmpty())
                .map(setting -> flag(setting.key()) + " is not set").findFirst();
    }

    /// @throws RefusedStart if a value is invalid or missing
    void check() {
        declared.forEach(this::value);
    }

    /// @throws RefusedStart if the value is invalid or missing
    <T> T value(Setting<T> setting) {
        if (declared.stream().noneMatch(other -> other.key().equals(setting.key()))) {
            throw new IllegalArgumentException("settings() does not declare " + setting.key());
        }
        String text = Optional.ofNullable(givenValues.get(setting.key())).or(setting::defaultText)
                .orElseThrow(() -> refusal(setting, "is not set"));
        try {
            return setting.parser().apply(text);
        } catch (RuntimeException e) {
            throw refusal(setting, "is invalid: " + redact(text, String.valueOf(e.getMessage())));
        }
    }

    /// Hides a setting's value in an error message. Any value may be a secret, and Java's parsers
    /// quote their input.
    private static String redact(String value, String message) {
        return value.isBlank() ? message
                : message.replaceAll("(?<!\\w)" + Pattern.quote(value) + "(?!\\w)", "<hidden>");
    }

    private RefusedStart refusal(Setting<?> setting, String problem) {
        return RefusedStart.because("a plugin has a wrong setting",
                flag(setting.key()) + " " + problem).advise("set it to: " + setting.help());
    }

    private String flag(String key) {
        return "--plugin-option " + pluginName + "." + key;
    }
}
