package kv.client.copy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.text.TextFileReader;
import kv.client.keys.KeyPrefix;

/// A file of keys that has been read to its end, so that a damaged or ambiguous one is refused
/// before anything is written. Used by one thread.
public final class ImportFile {

    private static final Comparator<ByteString> ORDER =
            ByteString.unsignedLexicographicalComparator();

    private final Source source;
    private final RecordEncoding encoding;
    private final TtlUse ttlUse;
    private final List<String> warnings = new ArrayList<>();
    private long keyCount;
    private boolean sorted = true;
    private ByteString commonPrefix = ByteString.EMPTY;

    /// The bytes of a file, which can be read many times.
    @FunctionalInterface
    public interface Source {

        /// Returns a stream from the start, which need not be closed. It ends the earlier ones.
        InputStream rewind() throws IOException;
    }

    /// What the field `ttl` of a key means.
    public enum TtlUse {
        /// The user has not said it, so a file with that field is refused.
        UNDECIDED,
        /// The key gets a new lease with that time.
        APPLY,
        /// Nothing.
        IGNORE;

        /// Returns what the user has chosen; empty if the choices contradict each other.
        public static Optional<TtlUse> chosen(boolean apply, boolean withoutLeases) {
            return apply && withoutLeases ? Optional.empty()
                    : Optional.of(apply ? APPLY : withoutLeases ? IGNORE : UNDECIDED);
        }
    }

    /// Reads and checks a file.
    ///
    /// @param stated the encoding of records outside an export or a response; empty to detect it
    /// @throws IOException if the file cannot be read, is damaged, or may be meant in several ways
    public ImportFile(Source source, Optional<RecordEncoding> stated, TtlUse ttlUse)
            throws IOException {
        this.source = source;
        this.ttlUse = ttlUse;
        encoding = stated.isPresent() ? stated.get() : detectEncoding();
        ExportReader reader = reader();
        ByteString last = ByteString.EMPTY;
        for (Optional<KeyValue> next = reader.next(); next.isPresent(); next = reader.next()) {
            ByteString key = next.get().getKey();
            sorted &= ORDER.compare(last, key) < 0;
            commonPrefix = keyCount == 0 ? key : KeyPrefix.common(commonPrefix, key);
            last = key;
            keyCount++;
        }
        warnings.addAll(0, reader.warnings());
    }

    private RecordEncoding detectEncoding() throws IOException {
        var survey = new EncodingSurvey(text());
        survey.warning().ifPresent(warnings::add);
        return survey.encoding();
    }

    private Reader text() throws IOException {
        return TextFileReader.of(source.rewind());
    }

    /// Reads the file again from its start.
    public ExportReader reader() throws IOException {
        return new ExportReader(text(), encoding, ttlUse);
    }

    /// The number of the file's keys.
    public long keyCount() {
        return keyCount;
    }

    /// The common beginning of the file's keys.
    public ByteString commonPrefix() {
        return commonPrefix;
    }

    /// Sentences about what the file has, but is not imported as it may be meant.
    public List<String> warnings() {
        return warnings;
    }

    /// Returns the keys that begin with a prefix, in their order. Only a file in another order is
    /// held in memory. Later errors are [java.io.UncheckedIOException]s.
    public Iterator<KeyValue> sortedKeys(ByteString prefix) throws IOException {
        Stream<KeyValue> keys = reader().keys().filter(pair -> pair.getKey().startsWith(prefix));
        if (sorted) {
            return keys.iterator();
        }
        Map<ByteString, KeyValue> byName = new TreeMap<>(ORDER);
        keys.forEach(pair -> byName.put(pair.getKey(), pair));
        return byName.values().iterator();
    }
}
