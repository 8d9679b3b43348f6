package kv.client.copy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import kv.client.keys.Separator;

/// Which keys of a file and of a cluster correspond: those that are equal after these prefixes.
public record FileMatch(ByteString inFile, ByteString inCluster) {

    /// Matches a file with the keys of the same names. The file of another tool does not say what
    /// was exported, so it stands for the folder that has all its keys.
    public static FileMatch of(ImportFile file) throws IOException {
        ExportReader head = file.reader();
        ByteString prefix = head.revision() > 0 || !head.prefix().isEmpty() ? exported(file)
                : Separator.SLASH.folder(file.commonPrefix());
        return new FileMatch(prefix, prefix);
    }

    /// Matches a file with a folder or prefix that the user has typed. If the file names no prefix,
    /// and has keys in that folder, they count under their own names. Otherwise the folder takes
    /// the place of the file's prefix.
    public static FileMatch of(ImportFile file, ByteString typed) throws IOException {
        ByteString exported = exported(file);
        ByteString slash = Separator.SLASH.text();
        ByteString folder = typed.isEmpty() || typed.endsWith(slash) ? typed : typed.concat(slash);
        if (exported.isEmpty()) {
            for (ByteString prefix : List.of(folder, typed)) {
                if (file.reader().keys().anyMatch(pair -> pair.getKey().startsWith(prefix))) {
                    return new FileMatch(prefix, prefix);
                }
            }
        }
        return new FileMatch(exported, exported.endsWith(slash) ? folder : typed);
    }

    private static ByteString exported(ImportFile file) throws IOException {
        ByteString prefix = file.reader().prefix();
        if (file.keyCount() > 0 && !file.commonPrefix().startsWith(prefix)) {
            throw new IOException("a key does not begin with the prefix in the file's first line");
        }
        return prefix;
    }
}
