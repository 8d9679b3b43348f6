package kv.integration.incident;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import kv.harness.Await;
import kv.harness.Cluster;
import kv.harness.Image;
import kv.harness.Outcome;

/// The events that the faults of a drill must leave. It knows only the output of `kvsh events`.
/// Used by one thread.
final class ExpectedEvents {

    private final Cluster cluster;
    private final List<Fault> faults = new ArrayList<>();

    /// @param sequences patterns of sentences. Each must occur once, after those before it
    /// @param possible patterns of true sentences that depend on timing
    private record Fault(
            String name, Instant began, List<List<String>> sequences, List<String> possible) {
    }

    private record Event(Instant time, String sentence) {
    }

    ExpectedEvents(Cluster cluster) {
        this.cluster = cluster;
    }

    /// From now on, events belong to another fault.
    void begin(String name) {
        Await.pause(1_000); // an event may have the time of a member's look before it
        faults.add(new Fault(name, Instant.now(), new ArrayList<>(), new ArrayList<>()));
        Await.pause(500);
    }

    void allow(String... patterns) {
        faults.getLast().possible().addAll(List.of(patterns));
    }

    /// Waits for sentences, which must keep their order.
    void await(String... patterns) throws IOException {
        faults.getLast().sequences().add(List.of(patterns));
        try {
            Await.until(faults.getLast().name() + " has left " + List.of(patterns), () -> {
                List<String> told = sentences(read(), faults.size() - 1);
                return List.of(patterns).stream().allMatch(one -> count(told, one) > 0);
            });
        } catch (IOException missing) {
            throw new IOException(missing.getMessage() + " in " + read(), missing);
        }
    }

    /// What is false, doubled, missing or out of order in the timeline, a line for each.
    String errors() throws IOException {
        List<Event> all = read();
        List<String> errors = new ArrayList<>();
        for (int at = 0; at < faults.size(); at++) {
            List<String> told = sentences(all, at);
            String place = faults.get(at).name() + ": ";
            errors(faults.get(at), told).forEach(error -> errors.add(place + error + " " + told));
        }
        return String.join("\n", errors);
    }

    private static List<String> errors(Fault fault, List<String> told) {
        List<String> errors = new ArrayList<>();
        List<String> known = new ArrayList<>(fault.possible());
        for (List<String> sequence : fault.sequences()) {
            known.addAll(sequence);
            sequence.stream().filter(one -> count(told, one) != 1)
                    .forEach(one -> errors.add(count(told, one) + " times '" + one + "' in"));
            List<String> order = told.stream()
                    .flatMap(sentence -> sequence.stream().filter(sentence::matches)).toList();
            if (errors.isEmpty() && !order.equals(sequence)) {
                errors.add("the order is not " + sequence + " in");
            }
        }
        told.stream().filter(sentence -> known.stream().noneMatch(sentence::matches))
                .forEach(sentence -> errors.add("false: '" + sentence + "' in"));
        return errors;
    }

    private static long count(List<String> told, String pattern) {
        return told.stream().filter(sentence -> sentence.matches(pattern)).count();
    }

    private List<String> sentences(List<Event> all, int fault) {
        Instant end = fault + 1 < faults.size() ? faults.get(fault + 1).began() : Instant.MAX;
        return all.stream().filter(event -> event.time().isBefore(end)
                && !event.time().isBefore(faults.get(fault).began())).map(Event::sentence).toList();
    }

    String endpoints() {
        return cluster.members().stream().map(member -> member.clientUrl().toString())
                .collect(Collectors.joining(","));
    }

    private List<Event> read() throws IOException {
        Outcome outcome = Image.BUILT.kvsh()
                .run("--endpoints", endpoints(), "events", "--limit=0", "-w", "json");
        return outcome.exitCode() != 0 ? List.of() : JsonParser.parseString(outcome.out())
                .getAsJsonArray().asList().stream().map(JsonElement::getAsJsonObject)
                .map(json -> new Event(Instant.parse(json.get("time").getAsString()),
                        json.get("event").getAsString())).toList();
    }
}
