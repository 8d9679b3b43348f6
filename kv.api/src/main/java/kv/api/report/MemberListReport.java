package kv.api.report;

import com.google.gson.annotations.SerializedName;
import java.util.List;

/// The members of the cluster: the response to `/kvd/members`.
public record MemberListReport(List<Entry> members) {

    /// One member.
    ///
    /// @param id the member's id in hexadecimal
    public record Entry(
            String id, String name, @SerializedName("client_urls") List<String> clientUrls) {
    }
}
