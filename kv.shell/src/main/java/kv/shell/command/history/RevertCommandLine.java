package kv.shell.command.history;

import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.client.history.RevisionPeriod;
import kv.shell.line.TypedBytes;
import kv.shell.session.Place;

/// Writes the `revert` command that undoes a period of revisions, so that the user can copy it.
public final class RevertCommandLine {

    private RevertCommandLine() {
    }

    /// Returns the `revert` command for a key or a range.
    ///
    /// @param typed the key, and the end of a range if there is one
    /// @param flags further flags, each after a space
    public static String of(Place place, List<String> typed, String flags, RevisionPeriod period) {
        List<String> keys = place.keys(typed);
        // Only a key that begins with a slash means the same in every folder.
        return of(keys.stream().allMatch(key -> key.startsWith("/")) ? keys : typed, flags, period);
    }

    /// Returns the `revert` command for a complete key prefix. If the prefix would be read as
    /// relative to the current folder, the command first changes to the top folder.
    public static String ofPrefix(Place place, String prefix, RevisionPeriod period) {
        return (place.key(prefix).equals(prefix) ? "" : "cd; ")
                + of(List.of(prefix), " --prefix", period);
    }

    private static String of(List<String> names, String flags, RevisionPeriod period) {
        String words = Stream.concat(names.stream().limit(1),
                names.stream().skip(1).map(MomentArguments::marked))
                .map(RevertCommandLine::quoted).collect(Collectors.joining(" "));
        return "revert" + (names.stream().anyMatch(name -> name.startsWith("-"))
                ? flags + " -- " + words : " " + words + flags)
                + " @" + period.from() + " @" + period.to();
    }

    private static String quoted(String word) {
        if (TypedBytes.isBinary(word) || word.chars().anyMatch(Character::isISOControl)) {
            return "$'" + HexFormat.of().withPrefix("\\x")
                    .formatHex(TypedBytes.of(word).toByteArray()) + "'";
        }
        return word.matches("[\\w/.:,+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
