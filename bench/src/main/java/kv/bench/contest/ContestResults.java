package kv.bench.contest;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The measurements of kvd and of the compared server, the peer. In a results file, each value is a
/// line such as `IDLE_CPU kvd 4.2`. Used by one thread.
record ContestResults(Readings peer, Readings kvd) {

    ContestResults() {
        this(new Readings(), new Readings());
    }

    static ContestResults read(Path file) throws IOException {
        ContestResults results = new ContestResults();
        for (String line : Files.readAllLines(file)) {
            try {
                results.add(line.split(" "));
            } catch (IllegalArgumentException e) {
                throw new IOException(file + " has a line that is no measurement: " + line, e);
            }
        }
        return results;
    }

    private void add(String[] words) {
        if (words.length != 3 || !words[1].matches("peer|kvd")) {
            throw new IllegalArgumentException("a row, a server and a value are expected");
        }
        Readings server = words[1].equals("kvd") ? kvd : peer;
        server.add(Quantity.parse(words[0]), Double.parseDouble(words[2]));
    }

    void write(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Quantity measure : quantities()) {
            peer.of(measure).forEach(value -> lines.add(measure + " peer " + value));
            kvd.of(measure).forEach(value -> lines.add(measure + " kvd " + value));
        }
        Files.write(file, lines);
    }

    /// The measurements that either server has.
    List<Quantity> quantities() {
        return Stream.concat(peer.quantities().stream(), kvd.quantities().stream()).distinct()
                .toList();
    }

    /// Adds the values of another run, so that the medians cover both.
    void addAll(ContestResults other) {
        peer.addAll(other.peer);
        kvd.addAll(other.kvd);
    }

    /// Replaces the values of each measure that `newer` contains, and keeps all other measures.
    void update(ContestResults newer) {
        peer.update(newer.peer);
        kvd.update(newer.kvd);
    }

    /// The ratio of kvd's median to the peer's; empty if either is missing, or the peer's is 0.
    Optional<MeasureRatio> ratio(Quantity measure) {
        List<Double> ours = kvd.of(measure);
        List<Double> theirs = peer.of(measure);
        double base = peer.median(measure).orElse(0);
        if (ours.isEmpty() || base == 0) {
            return Optional.empty();
        }
        return Optional.of(new MeasureRatio(kvd.median(measure).orElseThrow() / base,
                IntStream.range(0, Math.min(ours.size(), theirs.size()))
                        .filter(turn -> theirs.get(turn) != 0)
                        .mapToDouble(turn -> ours.get(turn) / theirs.get(turn))
                        .summaryStatistics()));
    }

    /// Prints the table of ratios, and writes the SVG chart unless `chart` is null.
    void show(PrintWriter out, Path chart) throws IOException {
        out.println(RatioTable.of(this));
        out.flush();
        if (chart != null) {
            Files.writeString(chart, RatioChart.of(this));
        }
    }
}
