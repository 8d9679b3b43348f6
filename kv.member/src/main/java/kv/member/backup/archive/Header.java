package kv.member.backup.archive;

import java.util.List;

/// What a piece says about itself, before its content.
///
/// @param moments the newest moment before its entries, and then those among them; for a snapshot,
///     its own moment
/// @param previous the [Fingerprint] before its first entry
/// @param sizeBytes the length of its content without compression
public record Header(Origin origin, List<Moment> moments, long previous, long sizeBytes) {

    /// Copies the moments.
    public Header {
        moments = List.copyOf(moments);
    }
}
