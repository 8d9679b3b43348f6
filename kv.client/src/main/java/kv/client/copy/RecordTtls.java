package kv.client.copy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import kv.client.leases.LeaseSeconds;

/// The field `ttl` of a key's record, with which other stores let the key expire. Keys with the
/// same time share a new lease. Used by one thread.
final class RecordTtls {

    private static final Pattern FIELD = Pattern.compile("(?i)ttl([_-]?s(ec(ond)?s?)?)?");

    private final ImportFile.TtlUse use;
    private final Set<Long> placeholders = new HashSet<>();

    RecordTtls(ImportFile.TtlUse use) {
        this.use = use;
    }

    /// Takes the field out of a record, and returns a placeholder for the id of the key's lease.
    ///
    /// @throws IOException if the user has not said what the field means, or it is not a time
    OptionalLong extractLease(JsonObject record, JsonRecordReader file) throws IOException {
        Optional<String> name = record.keySet().stream().filter(field ->
                FIELD.matcher(field).matches() && !IgnoredFields.isEmpty(record.get(field)))
                .findFirst();
        JsonElement time = name.map(record::remove).orElse(null);
        if (time == null || use == ImportFile.TtlUse.IGNORE) {
            return OptionalLong.empty();
        }
        String field = IgnoredFields.quoted(name.get()) + file.lineSuffix();
        if (use == ImportFile.TtlUse.UNDECIDED) {
            throw new IOException("a key has the field " + field + ": add --apply-ttl to let such"
                    + " keys expire, or --no-leases to let no key expire");
        }
        long seconds = time.isJsonPrimitive()
                ? LeaseSeconds.parse(time.getAsString().strip()).orElse(0) : 0;
        if (seconds <= 0) {
            throw new IOException("the field " + field + " is not a time: write seconds, a time"
                    + " such as \"5m\", or 0 for a key that does not expire");
        }
        placeholders.add(Long.MIN_VALUE + seconds);
        return OptionalLong.of(Long.MIN_VALUE + seconds);
    }

    /// Returns the time of a placeholder; empty for any other id.
    OptionalLong seconds(long lease) {
        return placeholders.contains(lease)
                ? OptionalLong.of(lease - Long.MIN_VALUE) : OptionalLong.empty();
    }
}
