package kv.api.report;

import com.google.gson.annotations.SerializedName;
import java.util.Map;

/// Who has used the room that one member has recently lacked: the response to `/kvd/shortages`.
///
/// @param largestHolders for each refused resource, the client that held the most, if known
public record ShortagesReport(
        @SerializedName("largest_holders") Map<String, String> largestHolders) {

    /// The name of the call.
    public static final String CALL = "shortages";
}
