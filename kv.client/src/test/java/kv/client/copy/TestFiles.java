package kv.client.copy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.stream.Stream;
import kv.client.copy.ImportFile.TtlUse;

/// Creates import files from JSON that has `'` in place of `"`.
final class TestFiles {

    private TestFiles() {
    }

    static ImportFile of(String json, RecordEncoding... stated) throws IOException {
        return of(json, TtlUse.UNDECIDED, stated);
    }

    static ImportFile of(String json, TtlUse ttlUse, RecordEncoding... stated) throws IOException {
        return new ImportFile(ByteString.copyFromUtf8(json.replace('\'', '"'))::newInput,
                Stream.of(stated).findFirst(), ttlUse);
    }
}
