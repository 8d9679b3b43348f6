/// The paths of the v2 API: `/v2/keys`, `/v2/members`, `/v2/machines`, `/v2/stats` and `/v2/auth`.
///
/// [V2Handler] selects the handler of a path. For keys, [KeyRequest] parses the parameters,
/// [KeysHandler] executes the command, and [KeyResponses] and [KeyWatch] send the response.
/// The other paths respond through [JsonReplies].
///
/// Not here: the HTTP protocols, and the commands themselves.
package kv.plugin.api.v2.http;
