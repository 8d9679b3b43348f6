package kv.admin.bulk;

import com.google.protobuf.ByteString;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import kv.admin.frame.Call;
import kv.admin.frame.Download;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Visit;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.client.copy.Export;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.keys.PagedRange;
import kv.client.leases.LeaseReader;

/// The calls that send keys as a file, like `kvsh export`. They are logged, because the file
/// contains masked values too. Stateless.
public final class ExportCalls {

    private ExportCalls() {
    }

    /// The call `keys/export`.
    public static Call folder() {
        return Call.file("keys/export", "Sends keys as a file for `kvsh import`, with all values.")
                .needs("prefix", Type.KEY, "The beginning of the keys.")
                .returns(Download.class, visit -> {
                    ByteString prefix = visit.values().bytes("prefix");
                    return download(visit, new Selection(List.of(KeyRange.prefix(prefix)), prefix));
                });
    }

    /// The call `keys/export-selection`.
    public static Call selection() {
        return Call.reveal("keys/export-selection", "Like keys/export, for keys and folders.")
                .needs(Selection.PARAMETER, Type.ARRAY, Selection.SUMMARY)
                .returns(Download.class, visit -> download(visit, Selection.of(visit.values())));
    }

    /// After a failure the file has no end mark, so an import refuses it.
    private static Download download(Visit visit, Selection selection) {
        KeySpace keys = KeySpace.of(visit.cluster());
        ResponseHeader header = selection.count(keys, 0).getHeader();
        return new Download("keys-" + header.getRevision() + ".json", -1, out -> {
            var text = new OutputStreamWriter(out, StandardCharsets.UTF_8);
            var export = new Export(text, new LeaseReader(visit.cluster())::grantedSeconds);
            export.begin(selection.prefix(), header.getRevision(), header.getClusterId());
            for (KeyRange range : selection.ranges()) {
                var pairs = new PagedRange(keys, range, header.getRevision());
                while (pairs.hasNext()) {
                    export.add(pairs.next());
                }
            }
            export.end();
            text.flush();
        });
    }
}
