package kv.server.flags.table;

import java.util.List;
import java.util.Locale;
import kv.member.config.PluginConfig;
import kv.server.flags.text.BadValue;

/// Definition of a flag.
///
/// @param name the flag's name without dashes
/// @param type the type of the flag's value
/// @param standard the default value, as text
/// @param help one sentence for the help text
/// @param treatment how kvd handles the flag
/// @param choices the allowed values; if empty, every value of the type is allowed
/// @param difference how the flag differs from etcd's, or why it has no effect; empty if it does
///     the same as in etcd
public record Flag(
        String name, FlagType type, String standard, String help, Treatment treatment,
        List<String> choices, String difference) {

    /// How kvd handles a flag.
    public enum Treatment {
        /// The flag is supported.
        SERVED,
        /// The flag has no equivalent in kvd: any value is accepted and ignored with a warning.
        WITHOUT_EFFECT,
        /// A former name of another flag or of a feature gate ([FormerFlags]).
        FORMER,
        /// A flag of very old etcd versions: accepted without a value and ignored with a warning.
        LEGACY
    }

    static Flag served(String name, FlagType type, String standard, String help) {
        return new Flag(name, type, standard, help, Treatment.SERVED, List.of(), "");
    }

    static Flag withoutEffect(
            String name, FlagType type, String standard, String help, String reason) {
        return new Flag(name, type, standard, help, Treatment.WITHOUT_EFFECT, List.of(), reason);
    }

    static Flag former(String name, FlagType type, String standard, String current) {
        return new Flag(name, type, standard, "Former name of " + current + ".",
                Treatment.FORMER, List.of(), "");
    }

    static Flag legacy(String name) {
        return new Flag(name, FlagType.SWITCH, "false", "", Treatment.LEGACY, List.of(), "");
    }

    /// Returns the same flag with a description of how it differs from etcd's.
    Flag differs(String difference) {
        return new Flag(name, type, standard, help, treatment, choices, difference);
    }

    /// Returns the same flag, restricted to these values.
    Flag of(String... choices) {
        return new Flag(name, type, standard, help, treatment, List.of(choices), difference);
    }

    /// The help, followed by the reason if the flag has no effect.
    public String description() {
        return switch (treatment) {
            case SERVED, FORMER, LEGACY -> help;
            case WITHOUT_EFFECT -> help + " No effect: " + difference + ".";
        };
    }

    /// The name of the flag's environment variable, such as `ETCD_DATA_DIR`.
    public String variable() {
        return "ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /// Returns the value of a flag that is given twice. Mostly the later one counts. As in etcd,
    /// feature gates add up, and a list of URLs stays if the later value is empty or one of them.
    /// kvd's own lists of settings add up too.
    public String repeat(String earlier, String later) {
        return switch (type) {
            case GATES -> FeatureGates.join(earlier, later);
            case URLS, ORIGINS -> later.isEmpty() || List.of(earlier.split(",")).contains(later)
                    ? earlier : later;
            default -> switch (name) {
                case "storage-option", "admin-masked-keys", "disable-plugin" ->
                        earlier + "," + later;
                case "plugin-option" -> earlier + PluginConfig.SEPARATOR + later;
                default -> later;
            };
        };
    }

    /// Parses a value.
    ///
    /// @throws BadValue if the text is invalid
    public Object parse(String text) {
        if (!choices.isEmpty() && !choices.contains(text)) {
            throw new BadValue(name.equals("v2-deprecation")
                    ? "invalid value \"" + text + "\"" : "invalid value");
        }
        return type.parse(FlagUnits.toEtcdFormat(this, text));
    }
}
