package kv.store.schema;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;

/// A row of table `members`: one member as JSON, under its id in hexadecimal. The conf change that
/// adds the member has the same text as its context.
///
/// @param id the member's id, unsigned
/// @param peerUrls addresses for the other members
/// @param learner whether the member is a non-voting learner
/// @param name the member's name; empty until the member has published its attributes
/// @param clientUrls addresses for clients; empty until the member has published its attributes
public record MemberRow(
        long id, List<String> peerUrls, boolean learner, String name, List<String> clientUrls) {

    private static final String LEARNER_LIMIT = "maxLearners";
    private static final byte[] REMOVED = "removed".getBytes(StandardCharsets.US_ASCII);

    /// Copies the lists, so that the record is immutable.
    public MemberRow {
        peerUrls = List.copyOf(peerUrls);
        clientUrls = List.copyOf(clientUrls);
    }

    /// Returns the same member as a learner, or as a voter.
    public MemberRow withLearner(boolean isLearner) {
        return new MemberRow(id, peerUrls, isLearner, name, clientUrls);
    }

    /// Encodes a member's id as the key of its row in `members` or `members_removed`.
    public static byte[] key(long id) {
        return Long.toHexString(id).getBytes(StandardCharsets.US_ASCII);
    }

    /// Decodes the member's id from a row's key.
    public static long id(byte[] key) {
        return Long.parseUnsignedLong(new String(key, StandardCharsets.US_ASCII), 16);
    }

    /// The value of a row in `members_removed`.
    public static byte[] removed() {
        return REMOVED.clone();
    }

    /// Encodes the member as the row's value.
    public byte[] encode() {
        Json json = Json.object().unsigned("id", id).texts("peerURLs", peerUrls);
        if (learner) {
            json.flag("isLearner", true);
        }
        if (!name.isEmpty()) {
            json.text("name", name);
        }
        if (!clientUrls.isEmpty()) {
            json.texts("clientURLs", clientUrls);
        }
        return json.encode();
    }

    /// Encodes the context of the conf change that adds a learner: the row, and the number of
    /// learners that the cluster may have afterwards. etcd ignores the additional field.
    public byte[] encodeWithLimit(int learners) {
        return Json.parse(encode()).unsigned(LEARNER_LIMIT, learners).encode();
    }

    /// Reads the maximum number of learners from a conf change's context; empty if it contains
    /// none.
    public static OptionalInt learnerLimit(byte[] context) {
        int limit = (int) Json.parse(context).unsigned(LEARNER_LIMIT);
        return limit > 0 ? OptionalInt.of(limit) : OptionalInt.empty();
    }

    /// Encodes the context of the conf change that promotes a learner. It is never stored as a row
    /// but has the same format.
    public static byte[] promotion(long id) {
        return Json.object().unsigned("id", id).none("peerURLs").flag("isPromote", true).encode();
    }

    /// Whether the context of a conf change promotes a learner, see [#promotion(long)].
    public static boolean promotes(byte[] context) {
        return context.length > 0 && Json.parse(context).flag("isPromote");
    }

    /// Decodes a row's value.
    ///
    /// @throws com.google.gson.JsonParseException if the bytes are not such a JSON object
    public static MemberRow decode(byte[] row) {
        Json json = Json.parse(row);
        return new MemberRow(json.unsigned("id"), json.texts("peerURLs"),
                json.flag("isLearner"), json.text("name"), json.texts("clientURLs"));
    }
}
