package kv.daemon.program;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kv.api.spi.program.ProgramFlag;
import kv.api.spi.program.ProgramFlag.Kind;
import kv.api.spi.program.ProgramFlags;
import kv.api.text.GoDuration;
import kv.client.run.RunScript;

/// The values of a program's flags.
///
/// @param known all flags by name
/// @param given the values in the command line by name; each is valid for its flag
record ProgramValues(Map<String, ProgramFlag> known, Map<String, String> given)
        implements ProgramFlags {

    private static final Set<String> TRUE = Set.of("1", "t", "T", "TRUE", "true", "True");
    private static final Set<String> FALSE = Set.of("0", "f", "F", "FALSE", "false", "False");

    /// Returns Go's error text for an invalid value; empty if the value is valid.
    static Optional<String> problem(Kind kind, String value) {
        return switch (kind) {
            case TEXT, WORDS -> Optional.empty();
            case SWITCH -> TRUE.contains(value) || FALSE.contains(value) ? Optional.empty()
                    : Optional.of(syntax("ParseBool", value));
            case DURATION -> GoDuration.parseNs(value).isPresent() ? Optional.empty()
                    : Optional.of(GoDuration.explain(value));
            case NUMBER -> whole(value) ? Optional.empty() : Optional.of(syntax("ParseInt", value));
            case COUNT -> whole(value) && !value.startsWith("-") ? Optional.empty()
                    : Optional.of(syntax("ParseUint", value));
        };
    }

    private static boolean whole(String value) {
        try {
            Long.parseLong(value);
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private static String syntax(String function, String value) {
        return "strconv." + function + ": parsing \"" + value + "\": invalid syntax";
    }

    /// Adds the script's endpoints and certificates for a program that connects to a cluster.
    ProgramValues under(RunScript script) {
        Map<String, String> values = new HashMap<>(given);
        if (known.containsKey("endpoints")) {
            script.flagDefaults().forEach(values::putIfAbsent);
        }
        return new ProgramValues(known, Map.copyOf(values));
    }

    @Override
    public String text(String name) {
        ProgramFlag flag = known.get(name);
        if (flag == null) {
            throw new IllegalArgumentException("the program has not defined a flag " + name);
        }
        return given.getOrDefault(name, flag.standard());
    }

    @Override
    public List<String> words(String name) {
        String text = text(name);
        // Loops in shell scripts leave a comma before or after their endpoints.
        return text.isEmpty() ? List.of() : Stream.of(text.split(",", -1))
                .filter(word -> !(name.equals("endpoints") && word.isBlank())).toList();
    }

    @Override
    public boolean isOn(String name) {
        return TRUE.contains(text(name));
    }

    @Override
    public Duration duration(String name) {
        return Duration.ofNanos(GoDuration.parseNs(text(name)).orElseThrow());
    }

    @Override
    public long number(String name) {
        return Long.parseLong(text(name));
    }
}
