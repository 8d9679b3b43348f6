package kv.integration.incident;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import kv.harness.Await;
import kv.harness.CommandResult;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;

/// Checks that the faults of a drill leave the expected events, by reading only the output of
/// `kvsh events`. Used by one thread.
final class ExpectedEvents {

    private final ProcessCluster cluster;
    private final List<Fault> faults = new ArrayList<>();

    /// @param requiredSequences lists of patterns for event sentences. Each pattern must match
    ///     once, in the order of its list
    /// @param allowedPatterns patterns for correct event sentences that may or may not occur,
    ///     depending on timing
    private record Fault(String name, Instant startTime, List<List<String>> requiredSequences,
            List<String> allowedPatterns) {
    }

    private record Event(Instant time, String sentence) {
    }

    ExpectedEvents(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    /// Begins the next fault: events from now on are attributed to it.
    void beginFault(String name) {
        Await.pause(1_000); // an event may have the time of a member's previous poll
        faults.add(new Fault(name, Instant.now(), new ArrayList<>(), new ArrayList<>()));
        Await.pause(500);
    }

    void allow(String... patterns) {
        faults.getLast().allowedPatterns().addAll(List.of(patterns));
    }

    /// Waits until the current fault has an event for each pattern. [#errors()] checks their order.
    void await(String... patterns) throws IOException {
        faults.getLast().requiredSequences().add(List.of(patterns));
        try {
            Await.until(faults.getLast().name() + " has left " + List.of(patterns), () -> {
                List<String> told = sentences(read(), faults.size() - 1);
                return List.of(patterns).stream().allMatch(one -> count(told, one) > 0);
            });
        } catch (IOException missing) {
            throw new IOException(missing.getMessage() + " in " + read(), missing);
        }
    }

    /// Describes each false, duplicate, missing or misordered event of the timeline, one per line.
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
        List<String> known = new ArrayList<>(fault.allowedPatterns());
        for (List<String> sequence : fault.requiredSequences()) {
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
        Instant end = fault + 1 < faults.size() ? faults.get(fault + 1).startTime() : Instant.MAX;
        return all.stream().filter(event -> event.time().isBefore(end)
                && !event.time().isBefore(faults.get(fault).startTime()))
                .map(Event::sentence).toList();
    }

    String endpoints() {
        return cluster.members().stream().map(member -> member.clientUrl().toString())
                .collect(Collectors.joining(","));
    }

    private List<Event> read() throws IOException {
        CommandResult outcome = LinkedImage.BUILT.kvsh()
                .run("--endpoints", endpoints(), "events", "--limit=0", "-w", "json");
        return outcome.exitCode() != 0 ? List.of() : JsonParser.parseString(outcome.out())
                .getAsJsonArray().asList().stream().map(JsonElement::getAsJsonObject)
                .map(json -> new Event(Instant.parse(json.get("time").getAsString()),
                        json.get("event").getAsString())).toList();
    }
}
