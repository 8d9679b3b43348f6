package kv.api.spi.backup;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/// A flat store of immutable objects. Formats, compression, encryption and retention are kvd's job.
///
/// An object's name consists of segments that are joined by `/`. A segment has ASCII letters,
/// digits and `._-`, and does not begin with a dot. No object's name is also the folder of another
/// object. No name consists of a folder's name followed by `-` or `.` and more, because some
/// servers would list it after that folder.
///
/// Several threads and several processes use a target at once. Calls may block, but a target on
/// the network limits their time and ends them at an interrupt. Every failure is an [IOException],
/// and the target stays usable after it. A place that does not exist is a failure, not an empty
/// target.
public interface BackupTarget extends Closeable {

    /// Produces the bytes of an object.
    @FunctionalInterface
    interface Content {

        /// Writes all bytes. Closing the stream is allowed, and does not complete the object.
        void writeTo(OutputStream out) throws IOException;

        /// An estimate of the size, which the object exceeds by at most a twentieth, though it may
        /// be much smaller. It is 0 if the size is unknown. kvd gives an estimate for each
        /// snapshot, so that a target can choose the size of its parts.
        default long estimatedBytes() {
            return 0;
        }

        /// Adds an [estimate of the size][#estimatedBytes] to a content.
        static Content withEstimate(long bytes, Content content) {
            return new Content() {
                @Override
                public void writeTo(OutputStream out) throws IOException {
                    content.writeTo(out);
                }

                @Override
                public long estimatedBytes() {
                    return bytes;
                }
            };
        }
    }

    /// Stores an object of any size in bounded memory. When this returns, the object is durable,
    /// and all readers and lists see it. Nobody ever sees a part of it.
    ///
    /// After a failed write the object may exist anyway, so the same name may be written again. The
    /// object then has one of the two contents.
    ///
    /// @param content is called at most once, on this thread. If it throws, nothing is stored and
    ///     its exception is passed on
    void write(String name, Content content) throws IOException;

    /// Stores a small object.
    default void write(String name, byte[] content) throws IOException {
        write(name, out -> out.write(content));
    }

    /// Opens an object. The stream fails if it cannot deliver all bytes; it never just ends early.
    ///
    /// @throws java.nio.file.NoSuchFileException if there is no such object
    InputStream read(String name) throws IOException;

    /// Like [#read], for a command that has memory to spare. A target with slow responses may
    /// fetch some tens of megabytes in advance.
    default InputStream readAhead(String name) throws IOException {
        return read(name);
    }

    /// Lists objects in the order of their names.
    ///
    /// @param prefix the beginning of the names: empty, or whole segments with a `/` after each
    /// @param after empty, or a name from an earlier list with this prefix; the list continues
    ///     after that name
    /// @param limit the maximum number of objects; positive. Fewer are returned only if there are
    ///     no more
    List<StoredObject> list(String prefix, String after, int limit) throws IOException;

    /// Lists all objects whose names begin with a prefix.
    default List<StoredObject> list(String prefix) throws IOException {
        return list(prefix, "", Integer.MAX_VALUE);
    }

    /// Deletes an object, if it exists.
    void delete(String name) throws IOException;

    /// Releases connections and threads.
    @Override
    default void close() throws IOException {
        // a target without connections or threads has nothing to release
    }
}
