package kv.plugin.api.v2.http;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kv.api.spi.http.HttpExchange;
import kv.plugin.api.v2.tree.V2Error;
import kv.plugin.api.v2.tree.V2Failure;

/// The parameters of a request: those of the form in the body, followed by those of the query. If a
/// parameter is repeated, its first value counts. Immutable.
///
/// @param values the values by parameter name
record Form(Map<String, List<String>> values) {

    private static final String TYPE = "application/x-www-form-urlencoded";
    private static final Set<String> WITH_BODY = Set.of("PUT", "POST");
    private static final Set<String> TRUE = Set.of("1", "t", "T", "TRUE", "true", "True");
    private static final Set<String> FALSE = Set.of("0", "f", "F", "FALSE", "false", "False");

    /// Reads the parameters of a request.
    ///
    /// @throws V2Failure if the form cannot be decoded
    static Form of(HttpExchange exchange) {
        Map<String, List<String>> values = new HashMap<>();
        if (WITH_BODY.contains(exchange.method()) && TYPE.equalsIgnoreCase(
                exchange.header("Content-Type").orElse("").split(";", 2)[0].strip())) {
            parse(new String(exchange.body(), StandardCharsets.ISO_8859_1), values);
        }
        exchange.query().forEach((name, more) ->
                values.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(more));
        return new Form(values);
    }

    /// @param body has one character for each byte
    private static void parse(String body, Map<String, List<String>> values) {
        for (String pair : body.split("&")) {
            if (!pair.isEmpty()) {
                int equals = pair.indexOf('=');
                String name = decode(equals < 0 ? pair : pair.substring(0, equals));
                values.computeIfAbsent(name, _ -> new ArrayList<>())
                        .add(equals < 0 ? "" : decode(pair.substring(equals + 1)));
            }
        }
    }

    private static String decode(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        int length = 0; // the decoded bytes replace those that have been read
        for (int i = 0; i < bytes.length; i++) {
            byte next = bytes[i];
            if (next == '%') {
                bytes[length++] = unescape(bytes, i);
                i += 2;
            } else {
                bytes[length++] = next == '+' ? (byte) ' ' : next;
            }
        }
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }

    private static byte unescape(byte[] bytes, int percent) {
        if (percent + 2 < bytes.length && HexFormat.isHexDigit(bytes[percent + 1])
                && HexFormat.isHexDigit(bytes[percent + 2])) {
            return (byte) (HexFormat.fromHexDigit(bytes[percent + 1]) << 4
                    | HexFormat.fromHexDigit(bytes[percent + 2]));
        }
        String escape = new String(
                bytes, percent, Math.min(3, bytes.length - percent), StandardCharsets.UTF_8);
        throw new V2Failure(V2Error.INVALID_FORM, "invalid URL escape \"" + escape + "\"");
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    /// Returns the value of a parameter; empty if the parameter is missing.
    String text(String name) {
        return has(name) ? values.get(name).getFirst() : "";
    }

    /// Parses a parameter that is a number; 0 if the parameter is missing.
    ///
    /// @param error the error for a value that is not a number
    long number(String name, V2Error error) {
        if (!has(name)) {
            return 0;
        }
        try {
            String digits = text(name);
            if (digits.chars().allMatch(digit -> digit >= '0' && digit <= '9')) {
                return Long.parseUnsignedLong(digits);
            }
        } catch (NumberFormatException e) {
            // The number is empty or too large, which is reported below.
        }
        throw new V2Failure(error, "invalid value for \"" + name + "\"");
    }

    /// Parses a parameter that is true or false; false if the parameter is missing.
    boolean flag(String name) {
        return has(name) && optionalFlag(name, "\"" + name + "\"").orElse(false);
    }

    /// Parses a parameter that is true or false; empty if the parameter is missing.
    ///
    /// @param called the parameter's name in the error text
    Optional<Boolean> optionalFlag(String name, String called) {
        if (!has(name)) {
            return Optional.empty();
        }
        boolean yes = TRUE.contains(text(name));
        if (!yes && !FALSE.contains(text(name))) {
            throw new V2Failure(V2Error.INVALID_FIELD, "invalid value for " + called);
        }
        return Optional.of(yes);
    }
}
