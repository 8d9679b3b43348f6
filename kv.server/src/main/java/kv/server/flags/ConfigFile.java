package kv.server.flags;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.member.config.RefusedStart;

/// The settings of a configuration file.
///
/// @param path the path as it was given
/// @param values the values by flag name, in the notation of the command line
/// @param lists the items of list values by flag name, because an item may contain commas
/// @param places the place of each setting in the file, by flag name
/// @param digest the SHA-256 of the bytes that were read
record ConfigFile(String path, Map<String, String> values, Map<String, List<String>> lists,
        Map<String, Place> places, String digest) {

    private static final int TELLING = 3;

    /// The place of a setting in the file.
    ///
    /// @param line line number, starting at 1
    /// @param key the key, preceded by its sections
    record Place(int line, String key) {
    }

    Optional<List<String>> list(String flag) {
        return Optional.ofNullable(lists.get(flag));
    }

    /// Adds the place in the file to an error. If the error text contains the names of settings,
    /// these are used; otherwise the settings with the invalid value.
    RefusedStart locate(RefusedStart refusal) {
        String text = refusal.getMessage() + " " + refusal.reason();
        List<String> named = values.keySet().stream()
                .filter(flag -> text.matches("(?s).*\\b" + flag + "(?![-\\w]).*")).toList();
        List<String> meant = !named.isEmpty() ? named : values.keySet().stream()
                .filter(flag -> values.get(flag).length() >= TELLING
                        && text.contains(values.get(flag))).toList();
        if (meant.isEmpty()) {
            return refusal;
        }
        String places = meant.stream().map(places()::get)
                .map(place -> place.key() + " in line " + place.line())
                .collect(Collectors.joining(", "));
        return refusal.advise(Stream.concat(refusal.nextStep().stream(),
                Stream.of("see " + path + ": " + places)).collect(Collectors.joining("; ")));
    }
}
