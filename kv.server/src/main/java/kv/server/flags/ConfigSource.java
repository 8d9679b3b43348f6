package kv.server.flags;

import java.nio.file.Path;

/// The configuration file from which a member has started.
///
/// @param digest the SHA-256 of the bytes that were read, in hexadecimal
public record ConfigSource(Path path, String digest) {
}
