package kv.member.log;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Finds standard output or standard error behind a path such as `/dev/stdout`. These streams
/// cannot be reopened by path if they are sockets, as under systemd, or belong to another user.
/// Stateless.
public final class StandardStream {

    private static final int SOCKET_TYPE = 0xC000;

    private StandardStream() {
    }

    /// The standard stream that a path leads to, which must not be closed. Empty for other paths,
    /// and for a pipe that can be opened, because a [NamedPipe] outlasts its reader.
    public static Optional<OutputStream> at(Path path) {
        return NamedPipe.isAt(path) && Files.isWritable(path) ? Optional.empty()
                : at(path, "/dev/stdout", FileDescriptor.out)
                        .or(() -> at(path, "/dev/stderr", FileDescriptor.err));
    }

    private static Optional<OutputStream> at(Path path, String name, FileDescriptor descriptor) {
        try {
            return RotatingFile.isStream(path) && Files.isSameFile(path, Path.of(name))
                    ? Optional.of(new FileOutputStream(descriptor)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// Whether a path leads to a socket, which looks writable but cannot be opened.
    public static boolean isSocket(Path path) {
        return NamedPipe.hasType(path, SOCKET_TYPE);
    }
}
