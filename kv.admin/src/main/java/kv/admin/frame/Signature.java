package kv.admin.frame;

import java.util.List;

/// How to make a call under `/api/v1`. The guards and the OpenAPI description are derived from it.
///
/// @param kind what the call does
/// @param open whether it needs no login on loopback addresses, because it shows the same as the
///     metrics and the status of a member
/// @param confirmed whether it needs a one-time token in the header `Confirmation`
/// @param path its path below `/api/v1/`
/// @param summary explanation for users of the API
/// @param parameters all parameters
/// @param answer the class of the response or of each event: a record, which becomes a JSON object
public record Signature(Kind kind, boolean open, boolean confirmed, String path, String summary,
        List<Parameter> parameters, Class<?> answer) {

    /// What a call does.
    public enum Kind {
        /// Reads with the rights of the user.
        READ,
        /// Like [#READ], as a POST: the parameters are too long for a URL, or it is expensive.
        QUERY,
        /// Reads something that is hidden otherwise. It is logged like a change.
        REVEAL,
        /// Changes something with the rights of the user. Refused in the read-only mode.
        CHANGE,
        /// Sends events until the page is closed, with the rights of the user.
        LIVE,
        /// Sends a file, with the rights of the user. It is logged like a change.
        FILE
    }

    /// Whether the parameters are in a JSON body, and not in the query.
    public boolean hasBody() {
        return kind == Kind.QUERY || kind == Kind.CHANGE || kind == Kind.REVEAL;
    }

    /// Whether the log records who makes the call.
    public boolean logged() {
        return kind == Kind.CHANGE || kind == Kind.REVEAL || kind == Kind.FILE;
    }
}
