package kv.member.service.auth.token;

import kv.api.spi.authentication.Identity;

/// A login whose log entry is applied. [Tokens#text] creates the client's token from it.
///
/// @param prefix the random part of the token, from the log entry, see [Tokens#newPrefix]
/// @param index the log index with which a simple token ends, see [SimpleTokens]
/// @param user the user and the auth revision at which the entry was applied
public record Login(String prefix, long index, Identity user) {
}
