package kv.admin.frame;

import java.io.IOException;
import java.io.OutputStream;

/// A file that the browser saves.
///
/// @param name its name
/// @param bytes its size; -1 if it is not known in advance
/// @param content writes the file; may block. If it fails, the browser reports an incomplete file
public record Download(String name, long bytes, Content content) {

    /// Writes the content of a file.
    public interface Content {

        /// Writes everything to `out`, which the caller closes.
        void writeTo(OutputStream out) throws IOException;
    }
}
