package kv.tck;

import java.util.ArrayList;
import java.util.List;

/// The file operations of a process in a directory, in the order in which they returned, and the
/// lines that it printed.
///
/// @param root the directory
/// @param steps the operations and lines, in order
record Recording(Content root, List<Step> steps) {

    Recording() {
        this(new Content(true), new ArrayList<>());
    }

    /// A file or a folder, independent of its name.
    static final class Content {

        private final boolean folder;

        Content(boolean folder) {
            this.folder = folder;
        }

        boolean isFolder() {
            return folder;
        }
    }

    /// A completed file operation or a printed line.
    sealed interface Step {
    }

    /// The name in the folder now refers to this file; if it is null, the name was deleted.
    record Name(Content folder, String name, Content file) implements Step {
    }

    /// Bytes were written to a file.
    ///
    /// @param offset position of the bytes in the file
    record Write(Content file, long offset, byte[] bytes) implements Step {
    }

    /// The length of a file was changed.
    ///
    /// @param size the file's new length
    record Resize(Content file, long size) implements Step {
    }

    /// From now on, everything is durable that happened before step `began` to the bytes of a file,
    /// or to the names in a folder.
    record Sync(Content file, int began) implements Step {
    }

    /// The process has printed a line on standard output.
    record Said(String line) implements Step {
    }
}
