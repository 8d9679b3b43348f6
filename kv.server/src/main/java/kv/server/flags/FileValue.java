package kv.server.flags;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kv.api.text.GoDuration;
import kv.server.flags.table.Flag;
import kv.server.flags.table.FlagType;
import kv.server.flags.table.FlagUnits;
import kv.server.flags.text.BadValue;
import kv.server.flags.yaml.BadYaml;
import kv.server.flags.yaml.Node;

/// Converts a value of a configuration file to the notation of the command line. It must have the
/// type that etcd requires in the file: lists are YAML lists, durations are numbers of nanoseconds.
/// Sizes, and durations that etcd does not have, also take units.
///
/// @param flag the flag that the value belongs to
/// @param key the key with its sections, for messages
record FileValue(Flag flag, String key, Node node) {

    static final Set<String> WORDS_IN_ONE_TEXT = Set.of("host-whitelist");

    /// Flags for which an empty text in the file stands for the default.
    private static final Set<String> EMPTY_IS_DEFAULT =
            Set.of("initial-cluster-state", "feature-gates");

    /// Whether a valid value is a duration so short that its writer probably meant another unit.
    boolean lacksUnit() {
        if (flag.type() != FlagType.DURATION || !is(Node.Kind.NUMBER)) {
            return false;
        }
        Duration time = Duration.ofNanos(Long.parseLong(whole("a whole number")));
        return time.isPositive() && time.toMillis() == 0;
    }

    private boolean is(Node.Kind kind) {
        return node instanceof Node.Scalar scalar && scalar.kind() == kind;
    }

    /// Whether the value must be a list.
    boolean isList() {
        return flag.type() == FlagType.WORDS && !WORDS_IN_ONE_TEXT.contains(flag.name());
    }

    /// Returns the items of a list.
    ///
    /// @throws BadYaml if the value is not a list of texts
    List<String> items() {
        if (!(node instanceof Node.Items items)) {
            throw bad(node, "a list, such as [a, b]");
        }
        return items.items().stream().map(item -> text(item, "a list of texts, in quotes"))
                .toList();
    }

    /// Returns the value; empty if it stands for the default.
    ///
    /// @throws BadYaml if the value has the wrong type
    /// @throws BadValue with etcd's text if the value has the right type but is invalid
    Optional<String> text() {
        String text = switch (flag.type()) {
            case BOOL, SWITCH -> scalar(Node.Kind.BOOLEAN, "true or false");
            case INT, UINT, UINT32 -> number(FlagUnits.describe(flag).orElseThrow());
            case DURATION -> FlagUnits.takesDays(flag)
                    ? ownDuration(FlagUnits.describe(flag).orElseThrow())
                    : duration("a whole number of nanoseconds: 5000000000 for 5s");
            case TEXT, URLS, ORIGINS, WORDS, GATES -> text(node, node instanceof Node.Scalar
                    ? "text, in quotes" : "one text, with commas between several values");
        };
        if (text.isEmpty() && (flag.type() == FlagType.URLS
                || EMPTY_IS_DEFAULT.contains(flag.name()))) {
            return Optional.empty();
        }
        check(text);
        return Optional.of(text);
    }

    private void check(String text) {
        if (flag.treatment() == Flag.Treatment.WITHOUT_EFFECT) {
            return;
        }
        try {
            flag.parse(text);
        } catch (BadValue e) {
            if (flag.name().equals("initial-cluster-state")) {
                throw new BadValue("unexpected clusterState \"" + text + "\"");
            }
            throw switch (flag.type()) {
                case URLS, ORIGINS, GATES, TEXT -> e;
                default -> bad(node, "within the range of this setting"
                        + FlagUnits.describe(flag).map(valid -> ": " + valid).orElse(""));
            };
        }
    }

    private String number(String requirement) {
        if (!is(Node.Kind.TEXT)) {
            return whole(requirement);
        }
        String text = text(node, requirement);
        if (text.matches("[0-9]+")) {
            throw bad(node, "a whole number without quotes");
        }
        return FlagUnits.convertSize(flag, text).orElseThrow(() -> bad(node, requirement));
    }

    private String whole(String requirement) {
        String number = scalar(Node.Kind.NUMBER, requirement);
        try {
            return new BigDecimal(number).toBigIntegerExact().toString();
        } catch (ArithmeticException | NumberFormatException e) {
            throw bad(node, requirement);
        }
    }

    private String ownDuration(String requirement) {
        if (!is(Node.Kind.TEXT)) {
            return duration(requirement);
        }
        return Optional.of(text(node, requirement))
                .filter(text -> GoDuration.parseNsWithDays(text).isPresent())
                .orElseThrow(() -> bad(node, requirement));
    }

    private String duration(String requirement) {
        String ns = whole(requirement);
        return GoDuration.parseNs(ns + "ns")
                .stream().mapToObj(Duration::ofNanos).map(GoDuration::format).findFirst()
                .orElseThrow(() -> bad(node, "at most 292 years, in nanoseconds"));
    }

    private String scalar(Node.Kind kind, String requirement) {
        if (node instanceof Node.Scalar scalar && scalar.kind() == kind) {
            return scalar.text();
        }
        throw bad(node, requirement);
    }

    private String text(Node item, String requirement) {
        if (item instanceof Node.Scalar scalar && scalar.kind() == Node.Kind.TEXT) {
            return scalar.text();
        }
        throw bad(item, requirement);
    }

    private BadYaml bad(Node found, String requirement) {
        String what = switch (found) {
            case Node.Items items -> "a list";
            case Node.Section section -> "a section";
            case Node.Scalar scalar -> switch (scalar.kind()) {
                case TEXT -> "the text \"" + scalar.text() + "\"";
                case NUMBER -> "the number " + scalar.text();
                case BOOLEAN -> "the value " + scalar.text();
                case EMPTY -> "empty";
            };
        };
        return new BadYaml(found.line(), key + " is " + (key.endsWith("password") ? "wrong" : what)
                + "; it must be " + requirement);
    }
}
