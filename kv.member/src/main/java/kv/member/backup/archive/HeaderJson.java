package kv.member.backup.archive;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/// A [Header] as JSON. Readers ignore fields that they do not know; any other change of the format
/// needs a new version.
final class HeaderJson {

    static final int FORMAT = 1;

    /// The position of the optional `appliedSinceMs` in the JSON array of a moment.
    private static final int SINCE = 3;
    private static final HexFormat HEX = HexFormat.of();

    private HeaderJson() {
    }

    static String encode(Piece piece, Header header) {
        Origin origin = header.origin();
        JsonObject json = new JsonObject();
        json.addProperty("format", FORMAT);
        json.addProperty("name", piece.name());
        json.addProperty("cluster", HEX.toHexDigits(origin.clusterId()));
        json.addProperty("member", HEX.toHexDigits(origin.memberId()));
        json.addProperty("release", origin.release());
        json.addProperty("retentionMs", origin.retentionMs());
        json.addProperty("minLeaseTtlSeconds", origin.inputs().minLeaseTtlSeconds());
        json.addProperty("maxLearners", origin.inputs().maxLearners());
        json.addProperty("assumedRules", origin.inputs().assumedRules());
        json.addProperty("previous", HEX.toHexDigits(header.previous()));
        json.addProperty("sizeBytes", header.sizeBytes());
        json.add("moments", encode(header.moments()));
        if (!origin.notes().equals(Notes.NONE)) {
            json.add("history", encode(origin.notes()));
        }
        if (!origin.size().equals(EngineSize.UNKNOWN)) {
            json.addProperty("engine", origin.size().engine());
            json.addProperty("inUseBytes", origin.size().inUseBytes());
        }
        return json.toString();
    }

    private static JsonArray encode(List<Moment> moments) {
        JsonArray all = new JsonArray();
        for (Moment moment : moments) {
            JsonArray numbers = new JsonArray();
            List.of(moment.index(), moment.revision(), moment.timeMs()).forEach(numbers::add);
            if (moment.sinceMs() != moment.timeMs()) {
                numbers.add(moment.sinceMs());
            }
            all.add(numbers);
        }
        return all;
    }

    private static JsonObject encode(Notes notes) {
        JsonObject json = new JsonObject();
        json.addProperty("begun", notes.lineage().kind().name());
        json.addProperty("parent", notes.lineage().parent());
        json.addProperty("parentIndex", notes.lineage().index());
        json.addProperty("beginMs", notes.lineage().beginMs());
        json.addProperty("checked", notes.checked().map(Piece::name).orElse(""));
        json.addProperty("checkedMs", notes.checkedMs());
        json.addProperty("shorterSinceMs", notes.shorterSinceMs());
        return json;
    }

    static Header decode(Piece piece, String text) throws DamagedPiece {
        try {
            JsonObject json = JsonParser.parseString(text).getAsJsonObject();
            if (json.get("format").getAsInt() != FORMAT) {
                throw new DamagedPiece(piece, "has format " + json.get("format")
                        + "; read it with the release that has written it, " + json.get("release"));
            }
            if (!json.get("name").getAsString().equals(piece.name())) {
                throw new DamagedPiece(piece, "has the content of " + json.get("name"));
            }
            Header header = new Header(origin(json), moments(json), hex(json, "previous"),
                    json.get("sizeBytes").getAsLong());
            Moment newest = header.moments().getLast();
            if (header.sizeBytes() < 0 || newest.index() > piece.last()) {
                throw new DamagedPiece(piece, "has a header that contradicts its name");
            }
            return header;
        } catch (RuntimeException malformed) { // Gson has no common type for a wrong shape
            throw new DamagedPiece(piece, "has a malformed header: " + malformed.getMessage());
        }
    }

    private static Origin origin(JsonObject json) {
        return new Origin(hex(json, "cluster"), hex(json, "member"),
                json.get("release").getAsString(), json.get("retentionMs").getAsLong(),
                new ApplyInputs(json.get("minLeaseTtlSeconds").getAsLong(),
                        json.get("maxLearners").getAsInt(),
                        json.get("assumedRules").getAsString()),
                json.has("history") ? notes(json.getAsJsonObject("history")) : Notes.NONE,
                json.has("engine") ? new EngineSize(json.get("engine").getAsString(),
                        json.get("inUseBytes").getAsLong()) : EngineSize.UNKNOWN);
    }

    private static Notes notes(JsonObject json) {
        Lineage lineage = Stream.of(Lineage.Kind.values())
                .filter(kind -> kind.name().equals(json.get("begun").getAsString())).findAny()
                .map(kind -> new Lineage(kind, json.get("parent").getAsString(),
                        json.get("parentIndex").getAsLong(), json.get("beginMs").getAsLong()))
                .orElse(Lineage.UNKNOWN);
        return new Notes(lineage, Piece.parse(json.get("checked").getAsString()),
                json.get("checkedMs").getAsLong(), json.get("shorterSinceMs").getAsLong());
    }

    private static List<Moment> moments(JsonObject json) {
        List<Moment> moments = new ArrayList<>();
        for (JsonElement element : json.getAsJsonArray("moments")) {
            JsonArray numbers = element.getAsJsonArray();
            moments.add(new Moment(numbers.get(0).getAsLong(), numbers.get(1).getAsLong(),
                    numbers.get(2).getAsLong(),
                    numbers.get(Math.min(SINCE, numbers.size() - 1)).getAsLong()));
        }
        return moments;
    }

    private static long hex(JsonObject json, String field) {
        return HexFormat.fromHexDigitsToLong(json.get(field).getAsString());
    }
}
