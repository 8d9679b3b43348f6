package kv.shell.render;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import java.io.PrintStream;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();
    /// What JSON leaves as it is, but YAML forbids, or reads as a line break or a byte order mark.
    private static final Pattern NOT_YAML =
            Pattern.compile("[\\x7f-\\x9f\\x{feff}\\x{fffe}\\x{ffff}]");

    /// Fields that the first events of a watch may not have, but later ones.
    private static final List<String> OF_LATER_EVENTS =
            List.of("prev_kv", "key" + Records.BASE64, "value" + Records.BASE64);

    private final String name;
    private final PrintStream out;
    private final Consumer<List<JsonObject>> results;
    private final BiConsumer<List<JsonObject>, List<String>> parts;

    /// @param results prints all records of a result
    /// @param parts prints records that may be followed by others, with these further fields
    private RecordFormat(String name, PrintStream out, Consumer<List<JsonObject>> results,
            BiConsumer<List<JsonObject>, List<String>> parts) {
        this.name = name;
        this.out = out;
        this.results = results;
        this.parts = parts;
    }

    /// Creates the format with one JSON object on each line.
    static RecordFormat jsonLines(PrintStream out) {
        return each("jsonl", out, GSON::toJson);
    }

    /// Creates the YAML format, a list of mappings. JSON values are also YAML, except for some
    /// characters.
    static RecordFormat yaml(PrintStream out) {
        return each("yaml", out, record -> record.entrySet().stream()
                .map(field -> field.getKey() + ": " + yaml(GSON.toJson(field.getValue())))
                .collect(Collectors.joining("\n  ", "- ", "")));
    }

    private static String yaml(String json) {
        return NOT_YAML.matcher(json).replaceAll(found ->
                "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
    }

    private static RecordFormat each(
            String name, PrintStream out, Function<JsonObject, String> text) {
        Consumer<List<JsonObject>> print =
                records -> records.forEach(record -> out.println(text.apply(record)));
        return new RecordFormat(name, out, print, (records, _) -> print.accept(records));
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
        CsvRecords csv = new CsvRecords(out, GSON, cells);
        return new RecordFormat(name, out, csv::print, csv::print);
    }

    @Override
    public String name() {
        return name;
    }

    /// An empty value would be imported as such.
    @Override
    public Format withoutValues() {
        return new RecordFormat(name, out, records -> {
            records.forEach(record -> record.remove("value"));
            results.accept(records);
        }, parts);
    }

    @Override
    void write(Message answer) {
        results.accept(Records.of(answer));
    }

    @Override
    public void ranges(List<RangeResponse> answers) {
        results.accept(answers.stream().flatMap(part -> Records.of(part).stream()).toList());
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

    private static JsonObject endpoint(Answer<? extends Message> answer) {
        JsonObject record = new JsonObject();
        record.addProperty("endpoint", answer.endpoint());
        Records.record(answer.message()).entrySet()
                .forEach(field -> record.add(field.getKey(), field.getValue()));
        return record;
    }

    @Override
    public void health(List<Health> endpoints) {
        results.accept(endpoints.stream().map(RecordFormat::endpoint).toList());
    }

    private static JsonObject endpoint(Health health) {
        JsonObject record = new JsonObject();
        record.addProperty("endpoint", health.endpoint());
        record.addProperty("health", health.healthy());
        record.addProperty("took", GoDuration.inOneUnit(health.tookNs()));
        record.addProperty("error", health.error());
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
