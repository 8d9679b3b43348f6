package kv.plugin.api.v2.json;

import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.json.JsonOutput;
import kv.plugin.api.v2.tree.V2Error;
import kv.plugin.api.v2.tree.V2Failure;

/// Writes JSON with the same escapes as Go. Stateless.
public final class GoJson {

    private static final int BEGIN_BYTES = 128;
    /// More than fits into a write with the default of `--max-request-bytes`.
    private static final int FREE_ESCAPE_BYTES = 1 << 20;
    private static final int MAX_ADDED_BYTES_PER_CHAR = 5;

    private GoJson() {
    }

    /// Refuses a client's long text if its escapes would more than double it. They can make it six
    /// times as long, which the memory that is reserved for its request does not cover.
    public static void refuseIfTooLongAsJson(String text) {
        if (text.length() > FREE_ESCAPE_BYTES / MAX_ADDED_BYTES_PER_CHAR
                && JsonOutput.htmlSafeAddedBytes(text)
                        > Math.max(FREE_ESCAPE_BYTES, text.length())) {
            throw new V2Failure(V2Error.RAFT_INTERNAL, ErrorCode.REQUEST_TOO_LARGE.text());
        }
    }

    /// Begins a text.
    ///
    /// @param contentBytes the expected length of its nodes, if it has any
    public static JsonOutput output(long contentBytes) {
        return JsonOutput.htmlSafe(Math.toIntExact(BEGIN_BYTES + contentBytes));
    }

    /// Returns the text of a value, without spaces.
    public static String of(Consumer<JsonOutput> content) {
        JsonOutput json = output(0);
        content.accept(json);
        return new String(json.take(), StandardCharsets.UTF_8);
    }
}
