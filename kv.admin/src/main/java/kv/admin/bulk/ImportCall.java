package kv.admin.bulk;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kv.admin.frame.Call;
import kv.admin.frame.Inline;
import kv.admin.frame.Masks;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.Visit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.service.LeaseService;
import kv.client.copy.Import;
import kv.client.copy.ImportFile;
import kv.client.copy.ImportFile.TtlUse;
import kv.client.copy.Leases;
import kv.client.copy.RecordEncoding;
import kv.client.leases.LeaseReader;
import kv.client.undo.Journal;
import kv.client.values.PartCount;

/// The call that puts the keys of an uploaded file, like `kvsh import`. Stateless.
public final class ImportCall {

    /// The member holds the file in its memory. This fits into a request as base64, and has room
    /// for a binary value of the default maximum size. `parts.js` splits a larger export.
    private static final int MAX_FILE_BYTES = 3_000_000;
    /// A record is parsed into a tree, in which an element of 2 bytes takes about 80.
    private static final int MAX_JSON_ELEMENTS = 200_000;

    /// The result of an import, or its preview.
    ///
    /// @param warnings sentences about what the file has, but the import does not apply
    record Imported(@Inline BulkWrite.Copied copied, List<String> warnings) {
    }

    private ImportCall() {
    }

    /// The call `keys/import`.
    public static Call of(Masks masks, Journals journals) {
        return BulkWrite.call("keys/import", "Puts the keys of an export, or of `get -w json`.")
                .needs("file", Type.VALUE, "The content of the file, at most 3 MB.")
                .takes("permanent", Type.BOOLEAN, "Whether to put all keys without a lease.")
                .takes("applyTtl", Type.BOOLEAN, "Whether a key with a field ttl expires after that"
                        + " time. A file with such a field needs this parameter or `permanent`.")
                .takes("encoding", Type.STRING, "`text`, `base64` or `base64_values`, for records"
                        + " whose encoding cannot be detected.")
                .returns(Imported.class, visit -> {
                    List<String> warnings = new ArrayList<>();
                    return new Imported(run(visit, masks, journals, warnings), warnings);
                });
    }

    private static BulkWrite.Copied run(
            Visit visit, Masks masks, Journals journals, List<String> warnings) {
        ByteString file = visit.values().bytes("file");
        checkSize(file);
        var write = new BulkWrite(visit, masks, journals, Journal.ofImport());
        return write.run("import", "To continue, import the file again.", (keys, options) -> {
            try {
                var checked = new ImportFile(file::newInput, encoding(visit), ttlUse(visit));
                warnings.addAll(checked.warnings());
                new Import(keys, new UserLeases(visit), options, visit.values().flag("permanent"),
                        write).run(checked);
            } catch (IOException e) {
                throw Refusal.invalid("The file cannot be imported: " + e.getMessage()
                        + ". The import's dialog offers the flags of kvsh import.");
            }
        });
    }

    private static void checkSize(ByteString file) {
        if (file.size() > MAX_FILE_BYTES) {
            throw new Refusal(413, "The file is larger than 3 MB. Use kvsh import.");
        }
        if (PartCount.ofJsonElements(file) > MAX_JSON_ELEMENTS) {
            throw new Refusal(413,
                    "The file has more than 200,000 commas and opening brackets. Use kvsh import.");
        }
    }

    private static Optional<RecordEncoding> encoding(Visit visit) {
        String name = visit.values().has("encoding") ? visit.values().text("encoding") : "";
        return name.isEmpty() ? Optional.empty() : Optional.of(Stream.of(RecordEncoding.values())
                .filter(known -> known.name().equalsIgnoreCase(name)).findAny().orElseThrow(
                        () -> Refusal.invalid("The encoding is text, base64 or base64_values.")));
    }

    private static TtlUse ttlUse(Visit visit) {
        return TtlUse.chosen(visit.values().flag("applyTtl"), visit.values().flag("permanent"))
                .orElseThrow(() -> Refusal.invalid("Keys without leases cannot expire."));
    }

    private record UserLeases(Visit visit) implements Leases {

        @Override
        public long ttl(long id) {
            return new LeaseReader(visit.cluster()).grantedSeconds(id);
        }

        @Override
        public long grant(long id, long ttl) {
            try {
                return visit.ask(LeaseService.class, LeaseService::leaseGrant,
                        LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl).build()).getID();
            } catch (KvException refusal) {
                if (!refusal.code().equals(Optional.of(ErrorCode.LEASE_EXISTS))) {
                    throw refusal;
                }
                return id;
            }
        }
    }
}
