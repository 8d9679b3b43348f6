package kv.member.backup.archive;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/// A [PieceHeader] as JSON. Readers ignore fields that they do not know; any other change of the
/// format needs a new version.
final class PieceHeaderJson {

    static final int FORMAT_VERSION = 1;

    /// The position of the optional `appliedSinceMs` in the JSON array of a moment.
    private static final int SINCE_MS_POSITION = 3;
    private static final HexFormat HEX = HexFormat.of();

    private PieceHeaderJson() {
    }

    static String encode(BackupPiece piece, PieceHeader header) {
        PieceOrigin origin = header.origin();
        JsonObject json = new JsonObject();
        json.addProperty("format", FORMAT_VERSION);
        json.addProperty("name", piece.name());
        json.addProperty("cluster", HEX.toHexDigits(origin.clusterId()));
        json.addProperty("member", HEX.toHexDigits(origin.memberId()));
        json.addProperty("release", origin.release());
        json.addProperty("retentionMs", origin.retentionMs());
        json.addProperty("minLeaseTtlSeconds", origin.applySettings().minLeaseTtlSeconds());
        json.addProperty("maxLearners", origin.applySettings().maxLearners());
        json.addProperty("assumedRules", origin.applySettings().assumedRules());
        json.addProperty("previous", HEX.toHexDigits(header.previousFingerprint()));
        json.addProperty("sizeBytes", header.sizeBytes());
        json.add("moments", encode(header.moments()));
        if (!origin.notes().equals(WriterNotes.NONE)) {
            json.add("history", encode(origin.notes()));
        }
        if (!origin.engineSize().equals(EngineSize.UNKNOWN)) {
            json.addProperty("engine", origin.engineSize().engine());
            json.addProperty("inUseBytes", origin.engineSize().inUseBytes());
        }
        return json.toString();
    }

    private static JsonArray encode(List<BackupMoment> moments) {
        JsonArray all = new JsonArray();
        for (BackupMoment moment : moments) {
            JsonArray numbers = new JsonArray();
            List.of(moment.index(), moment.revision(), moment.timeMs()).forEach(numbers::add);
            if (moment.appliedSinceMs() != moment.timeMs()) {
                numbers.add(moment.appliedSinceMs());
            }
            all.add(numbers);
        }
        return all;
    }

    private static JsonObject encode(WriterNotes notes) {
        JsonObject json = new JsonObject();
        json.addProperty("begun", notes.lineage().kind().name());
        json.addProperty("parent", notes.lineage().parentId());
        json.addProperty("parentIndex", notes.lineage().parentIndex());
        json.addProperty("beginMs", notes.lineage().beginMs());
        json.addProperty("checked", notes.checkedSnapshot().map(BackupPiece::name).orElse(""));
        json.addProperty("checkedMs", notes.checkedMs());
        json.addProperty("shorterSinceMs", notes.retentionCutSinceMs());
        return json;
    }

    static PieceHeader decode(BackupPiece piece, String text) throws DamagedPiece {
        try {
            JsonObject json = JsonParser.parseString(text).getAsJsonObject();
            if (json.get("format").getAsInt() != FORMAT_VERSION) {
                throw new DamagedPiece(piece, "has format " + json.get("format")
                        + "; read it with the release that has written it, " + json.get("release"));
            }
            if (!json.get("name").getAsString().equals(piece.name())) {
                throw new DamagedPiece(piece, "has the content of " + json.get("name"));
            }
            PieceHeader header = new PieceHeader(origin(json), moments(json), hex(json, "previous"),
                    json.get("sizeBytes").getAsLong());
            BackupMoment newest = header.moments().getLast();
            if (header.sizeBytes() < 0 || newest.index() > piece.lastIndex()) {
                throw new DamagedPiece(piece, "has a header that contradicts its name");
            }
            return header;
        } catch (RuntimeException malformed) { // Gson has no common type for a wrong shape
            throw new DamagedPiece(piece, "has a malformed header: " + malformed.getMessage());
        }
    }

    private static PieceOrigin origin(JsonObject json) {
        return new PieceOrigin(hex(json, "cluster"), hex(json, "member"),
                json.get("release").getAsString(), json.get("retentionMs").getAsLong(),
                new ApplySettings(json.get("minLeaseTtlSeconds").getAsLong(),
                        json.get("maxLearners").getAsInt(),
                        json.get("assumedRules").getAsString()),
                json.has("history") ? notes(json.getAsJsonObject("history")) : WriterNotes.NONE,
                json.has("engine") ? new EngineSize(json.get("engine").getAsString(),
                        json.get("inUseBytes").getAsLong()) : EngineSize.UNKNOWN);
    }

    private static WriterNotes notes(JsonObject json) {
        HistoryLineage lineage = Stream.of(HistoryLineage.Kind.values())
                .filter(kind -> kind.name().equals(json.get("begun").getAsString())).findAny()
                .map(kind -> new HistoryLineage(kind, json.get("parent").getAsString(),
                        json.get("parentIndex").getAsLong(), json.get("beginMs").getAsLong()))
                .orElse(HistoryLineage.UNKNOWN);
        return new WriterNotes(lineage, BackupPiece.parse(json.get("checked").getAsString()),
                json.get("checkedMs").getAsLong(), json.get("shorterSinceMs").getAsLong());
    }

    private static List<BackupMoment> moments(JsonObject json) {
        List<BackupMoment> moments = new ArrayList<>();
        for (JsonElement element : json.getAsJsonArray("moments")) {
            JsonArray numbers = element.getAsJsonArray();
            moments.add(new BackupMoment(numbers.get(0).getAsLong(), numbers.get(1).getAsLong(),
                    numbers.get(2).getAsLong(),
                    numbers.get(Math.min(SINCE_MS_POSITION, numbers.size() - 1)).getAsLong()));
        }
        return moments;
    }

    private static long hex(JsonObject json, String field) {
        return HexFormat.fromHexDigitsToLong(json.get(field).getAsString());
    }
}
