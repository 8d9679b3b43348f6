package kv.server.flags;

import java.math.BigInteger;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import kv.server.flags.table.FeatureGates;
import kv.server.flags.table.Flag;
import kv.server.flags.table.FlagTable;
import kv.server.flags.table.FlagType;
import kv.server.flags.text.UrlText;

/// The values of all flags, with defaults for those that are not set. Immutable.
final class FlagValues {

    private static final BigInteger MOST = BigInteger.valueOf(Long.MAX_VALUE);

    private final Map<String, String> given;
    private final Optional<ConfigFile> file;

    /// @param given the values by flag name, which are valid for the flag's type. An empty list of
    ///     URLs counts as not set, as in etcd.
    /// @param file the configuration file, if the values are from one
    FlagValues(Map<String, String> given, Optional<ConfigFile> file) {
        this.given = Map.copyOf(given);
        this.file = file;
    }

    /// Whether the values are from a configuration file. Some rules are different then.
    boolean fromFile() {
        return file.isPresent();
    }

    /// Whether the flag or its environment variable is set.
    boolean given(String name) {
        Flag flag = FlagTable.find(name).orElseThrow();
        return given.containsKey(name)
                && !(flag.type() == FlagType.URLS && given.get(name).isEmpty());
    }

    /// Names of all flags that are set, sorted.
    Collection<String> names() {
        return new TreeSet<>(given.keySet());
    }

    String text(String name) {
        return given(name) ? given.get(name) : FlagTable.find(name).orElseThrow().standard();
    }

    boolean flag(String name) {
        return (boolean) FlagType.BOOL.parse(text(name));
    }

    /// The value of a numeric flag. Unsigned values above [Long#MAX_VALUE] are replaced by that
    /// number.
    long number(String name) {
        Flag flag = FlagTable.find(name).orElseThrow();
        return ((BigInteger) flag.parse(text(name))).min(MOST).longValue();
    }

    /// The value of a numeric flag that has no default.
    OptionalLong optionalNumber(String name) {
        return given(name) ? OptionalLong.of(number(name)) : OptionalLong.empty();
    }

    long durationNs(String name) {
        return (long) FlagTable.find(name).orElseThrow().parse(text(name));
    }

    /// Whether each feature gate is on, by the gate's name.
    Map<String, Boolean> gates() {
        return FeatureGates.parse(text("feature-gates"));
    }

    List<URI> urls(String name) {
        return UrlText.list(text(name));
    }

    List<String> words(String name) {
        return file.flatMap(values -> values.list(name))
                .orElseGet(() -> List.of(text(name).split(",", -1)));
    }

    /// Whether the flag has its default value, in any notation.
    boolean standard(String name) {
        Flag flag = FlagTable.find(name).orElseThrow();
        return !given(name) || flag.parse(given.get(name)).equals(flag.parse(flag.standard()));
    }
}
