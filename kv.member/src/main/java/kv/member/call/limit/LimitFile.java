package kv.member.call.limit;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import kv.api.report.LimitRecord;
import kv.api.report.ReportJson;
import kv.api.text.TextFileReader;
import kv.member.log.Log;
import kv.store.file.BrokenStore;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;

/// The file `member/limits.json`, which exists while there are limits. One thread at a time.
///
/// @param files the disk
/// @param path the file
record LimitFile(FileAccess files, Path path) {

    private static final Log LOG = Log.of(LimitFile.class);
    private static final int MAX_BYTES = 8 << 20;

    /// Reads the limits. A damaged file yields no limits, because serving without limits is better
    /// than not serving.
    List<RateLimit> read() {
        if (!files.exists(path)) {
            return List.of();
        }
        try (StoreFile file = files.open(path, OpenMode.READ)) {
            ByteBuffer content = ByteBuffer.allocate((int) Math.min(file.sizeBytes(), MAX_BYTES));
            file.read(content, 0);
            String text = TextFileReader.decode(content.array());
            if (TextFileReader.hasInvalidBytes(text)) {
                throw new IOException(TextFileReader.INVALID_UTF8_MESSAGE);
            }
            return JsonParser.parseString(text).getAsJsonArray().asList().stream()
                    .map(limit -> RateLimit.of(ReportJson.read(limit, LimitRecord.class))).toList();
        } catch (IOException | RuntimeException unreadable) {
            LOG.warn("ignoring the unreadable limits of clients", "path", path,
                    "error", unreadable.getMessage(),
                    "next-step", "set them again with \"kvsh limit set\"");
            return List.of();
        }
    }

    /// Replaces the limits atomically and durably.
    ///
    /// @throws IOException if the file may still have the former limits
    void write(List<RateLimit> limits) throws IOException {
        try {
            if (limits.isEmpty()) {
                files.delete(path);
                files.syncDirectory(path.getParent());
            } else {
                JsonArray all = new JsonArray();
                limits.forEach(limit -> all.add(ReportJson.tree(limit.toRecord())));
                files.replaceText(path, all + "\n");
            }
        } catch (BrokenStore failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }
}
