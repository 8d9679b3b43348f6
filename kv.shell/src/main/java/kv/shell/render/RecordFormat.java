package kv.shell.render;

import com.google.gson.JsonNull;
import com.google.protobuf.Message;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import kv.api.json.JsonOutput;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseLeasesResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.text.GoDuration;

/// Prints [Records] for programs: as JSON lines, YAML or CSV. etcdctl does not have these formats.
final class RecordFormat extends MessageFormat {

    /// Fields that the first events of a watch may not have, but later ones.
    private static final List<String> OF_LATER_EVENTS =
            List.of("prev_kv", "key" + Records.BASE64, "value" + Records.BASE64);

    private final String name;
    private final PrintStream out;
    private final Consumer<List<Map<String, Object>>> results;
    private final BiConsumer<List<Map<String, Object>>, List<String>> parts;

    /// @param results prints all records of a result
    /// @param parts prints records that may be followed by others, with these further fields
    private RecordFormat(String name, PrintStream out,
            Consumer<List<Map<String, Object>>> results,
            BiConsumer<List<Map<String, Object>>, List<String>> parts) {
        this.name = name;
        this.out = out;
        this.results = results;
        this.parts = parts;
    }

    /// Creates the format with one JSON object on each line. It leaves out fields that are null.
    static RecordFormat jsonLines(PrintStream out) {
        JsonOutput json = JsonOutput.inPieces(JsonText.BEGIN_BYTES, out::writeBytes);
        return each("jsonl", out, record -> {
            record.values().removeIf(JsonNull.class::isInstance);
            out.writeBytes(JsonText.add(json, record).endLine().take());
        });
    }

    /// Creates the YAML format, a list of mappings.
    static RecordFormat yaml(PrintStream out) {
        return each("yaml", out, new YamlRecords(out)::print);
    }

    private static RecordFormat each(
            String name, PrintStream out, Consumer<Map<String, Object>> print) {
        return new RecordFormat(name, out, records -> records.forEach(print),
                (records, _) -> records.forEach(print));
    }

    /// Creates the CSV format for programs, with keys and values as they are.
    static RecordFormat csv(PrintStream out, PrintStream err) {
        return csv("csv", out, SpreadsheetFormulas.warnOnce(err));
    }

    /// Creates the CSV format in which no cell is a formula.
    static RecordFormat spreadsheet(PrintStream out) {
        return csv("spreadsheet", out, SpreadsheetFormulas::asText);
    }

    private static RecordFormat csv(String name, PrintStream out, UnaryOperator<String> cells) {
        CsvRecords csv = new CsvRecords(out, cells);
        return new RecordFormat(name, out, csv::print, csv::print);
    }

    @Override
    public String name() {
        return name;
    }

    /// An empty value would be imported as such.
    @Override
    public Format withoutValues() {
        return new RecordFormat(name, out, records -> results.accept(
                new MappedList<>(records, record -> {
                    record.remove("value");
                    return record;
                })), parts);
    }

    @Override
    void write(Message answer) {
        results.accept(Records.of(answer));
    }

    @Override
    public void ranges(List<RangeResponse> answers) {
        results.accept(new MappedList<>(
                answers.stream().flatMap(part -> part.getKvsList().stream()).toList(),
                Records::record));
    }

    @Override
    public void list(Listing listing) {
        results.accept(listing.records());
    }

    @Override
    public void listPart(Listing listing) {
        parts.accept(listing.records(), listing.binaryFields());
    }

    @Override
    public void watch(WatchResponse answer) {
        parts.accept(Records.of(answer), OF_LATER_EVENTS);
        out.flush();
    }

    @Override
    public void members(MemberListResponse answer) {
        write(answer);
    }

    @Override
    public void changed(String sentence, Message answer) {
        write(answer);
    }

    @Override
    public void statuses(List<Answer<StatusResponse>> answers) {
        results.accept(answers.stream().map(RecordFormat::endpoint).toList());
    }

    @Override
    public void hashes(List<Answer<HashKVResponse>> answers) {
        results.accept(answers.stream().map(RecordFormat::endpoint).toList());
    }

    private static Map<String, Object> endpoint(Answer<? extends Message> answer) {
        Map<String, Object> record = new LinkedHashMap<>();
        record.put("endpoint", answer.endpoint());
        record.putAll(Records.record(answer.message()));
        return record;
    }

    @Override
    public void health(List<Health> endpoints) {
        results.accept(endpoints.stream().map(RecordFormat::endpoint).toList());
    }

    private static Map<String, Object> endpoint(Health health) {
        Map<String, Object> record = new LinkedHashMap<>();
        record.put("endpoint", health.endpoint());
        record.put("health", health.healthy());
        record.put("took", GoDuration.inOneUnit(health.tookNs()));
        record.put("error", health.error());
        return record;
    }

    @Override
    public void granted(LeaseGrantResponse answer) {
        write(answer);
    }

    @Override
    public void keptAlive(LeaseKeepAliveResponse answer) {
        write(answer);
        out.flush();
    }

    @Override
    public void timeToLive(LeaseTimeToLiveResponse answer, boolean withKeys) {
        write(answer);
    }

    @Override
    public void leases(LeaseLeasesResponse answer) {
        write(answer);
    }
}
