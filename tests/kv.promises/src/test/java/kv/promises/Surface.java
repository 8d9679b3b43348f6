package kv.promises;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;

/// Asks the programs of an image for their options, paths and metrics. Stateless.
final class Surface {

    private static final Pattern SAMPLE = Pattern.compile("(\\w+)(?:\\{(.*)})? \\S+");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");
    private static final Pattern OPTION = Pattern.compile("(?<!\\S)--?[a-zA-Z][a-z0-9-]*");
    private static final Pattern PART = Pattern.compile("_(bucket|sum|count)$");

    /// The options at the beginning of a line of help. Those in descriptions are only mentioned.
    private static final Pattern DEFINITION = Pattern.compile("(?m)^ {2,6}-\\S+( -\\S+)*");

    /// A command and its aliases in a list of commands.
    private static final Pattern COMMAND = Pattern.compile("(?m)^  ([a-z][a-z-]*(, [a-z-]+)*)  ");

    private Surface() {
    }

    /// Returns a line `type name{labels}` for each metric.
    static SortedSet<String> metrics(ProcessMember server) throws Exception {
        String text = HttpRequests.get(server.clientUrl().resolve("/metrics")).body();
        Map<String, String> types = new HashMap<>();
        SortedSet<String> found = new TreeSet<>();
        for (String line : text.lines().toList()) {
            Matcher sample = SAMPLE.matcher(line);
            if (line.startsWith("# TYPE ")) {
                String[] words = line.split(" ");
                types.put(words[2], words[3]);
            } else if (sample.matches()) {
                found.add(metric(types, sample.group(1), sample.group(2)));
            }
        }
        return found;
    }

    private static String metric(Map<String, String> types, String sample, String labels) {
        String name = types.containsKey(sample) ? sample : PART.matcher(sample).replaceFirst("");
        String names = labels == null ? "" : LABEL.matcher(labels).results()
                .map(label -> label.group(1)).filter(label -> !label.equals("le")).sorted()
                .collect(Collectors.joining(","));
        return types.get(name) + " " + name + "{" + names + "}";
    }

    /// Sends a GET request for each path and returns a line `listener path status` with the
    /// response's status.
    ///
    /// @param asked recorded lines of the same form
    static SortedSet<String> paths(ProcessMember server, List<String> asked) throws Exception {
        SortedSet<String> found = new TreeSet<>();
        for (String line : asked) {
            String[] words = line.split(" ");
            URI listener = server.process().listeners(words[0]).getFirst();
            int status = HttpRequests.get(listener.resolve(words[1])).statusCode();
            found.add(words[0] + " " + words[1] + " " + status);
        }
        return found;
    }

    /// Returns a line `method path` for each call of the console's API, and a line
    /// `method path parameter` for each of its parameters.
    static SortedSet<String> consoleCalls(ProcessMember server) throws Exception {
        JsonObject paths = HttpRequests.json(
                HttpRequests.get(server.consoleUrl().resolve("/api/v1/openapi.json")))
                .getAsJsonObject("paths");
        SortedSet<String> found = new TreeSet<>();
        for (String path : paths.keySet()) {
            paths.getAsJsonObject(path).asMap().forEach((method, operation) -> {
                String call = method + " " + path;
                found.add(call);
                parameters(operation.getAsJsonObject())
                        .forEach(name -> found.add(call + " " + name));
            });
        }
        return found;
    }

    private static Stream<String> parameters(JsonObject operation) {
        if (operation.has("requestBody")) {
            return operation.getAsJsonObject("requestBody").getAsJsonObject("content")
                    .getAsJsonObject("application/json").getAsJsonObject("schema")
                    .getAsJsonObject("properties").keySet().stream();
        }
        return operation.getAsJsonArray("parameters").asList().stream()
                .map(parameter -> parameter.getAsJsonObject().get("name").getAsString());
    }

    /// Returns a line `path type` for a JSON value and for all values in it.
    static SortedSet<String> fields(String path, JsonElement json) {
        SortedSet<String> found = new TreeSet<>();
        if (json instanceof JsonObject object) {
            object.asMap().forEach((name, value) -> found.addAll(fields(path + "." + name, value)));
        } else if (json instanceof JsonArray array) {
            array.forEach(element -> found.addAll(fields(path + "[]", element)));
        }
        found.add(path + " " + type(json));
        return found;
    }

    private static String type(JsonElement json) {
        return switch (json) {
            case JsonObject _ -> "object";
            case JsonArray _ -> "array";
            case JsonPrimitive value when value.isString() -> "string";
            case JsonPrimitive value when value.isBoolean() -> "boolean";
            case JsonPrimitive value -> value.toString().matches("-?\\d+") ? "integer" : "number";
            default -> "null";
        };
    }

    /// Returns the options of `kvsh` itself, and the names and aliases of its commands.
    static SortedSet<String> shellWords() throws IOException {
        String help = LinkedImage.BUILT.kvsh().run("--help").output();
        Stream<String> commands = COMMAND.matcher(help).results()
                .flatMap(names -> Arrays.stream(names.group(1).split(", ")));
        return Stream.concat(options(help), commands)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Returns a line `command --option` for each option in the help of these `kvsh` commands.
    ///
    /// @param commands such as `lease grant`
    static SortedSet<String> shellOptions(SortedSet<String> commands,
            Map<String, String> environment) throws IOException {
        String questions = commands.stream().map(command -> command + " --help\n")
                .collect(Collectors.joining());
        String answers = LinkedImage.BUILT.kvsh().withEnv(environment).withInput(questions)
                .run("--keep-going").output();
        SortedSet<String> found = new TreeSet<>();
        for (String help : answers.split("Usage: kvsh ")) {
            commands.stream().filter(command -> help.startsWith(command + " "))
                    .reduce((_, longest) -> longest)
                    .ifPresent(command -> addOptions(found, command, help));
        }
        return found;
    }

    /// Returns a line `command --option` for each option in the help of these `kvd` commands.
    static SortedSet<String> serverOptions(SortedSet<String> commands) throws IOException {
        SortedSet<String> found = new TreeSet<>();
        for (String command : commands) {
            List<String> words = Arrays.asList((command + " --help").split(" "));
            addOptions(found, command, LinkedImage.BUILT.kvd().run(words).output());
        }
        return found;
    }

    private static void addOptions(SortedSet<String> found, String command, String help) {
        options(help).forEach(option -> found.add(command + " " + option));
    }

    private static Stream<String> options(String help) {
        return DEFINITION.matcher(help).results()
                .flatMap(definition -> OPTION.matcher(definition.group()).results())
                .map(MatchResult::group);
    }
}
