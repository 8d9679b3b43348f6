package kv.shell.command.tree;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import kv.client.copy.ImportFile;
import kv.shell.command.access.Invocation;

/// The file that `import` or `diff` reads. They read it several times, so a pipe is copied first.
///
/// @param resource holds the bytes
record InputFile(ImportFile.Source source, Closeable resource) implements Closeable {

    /// The name of the standard input or output.
    static final String STANDARD_STREAM = "-";

    /// A smaller pipe needs no temporary directory, and its secrets never reach a disk.
    private static final int MAX_MEMORY_BYTES = 16 << 20;

    static InputFile open(Invocation kvsh, String name) throws IOException {
        if (name.equals(STANDARD_STREAM)) {
            return copyOf(kvsh.input().stream().orElseThrow(() -> Invocation.badArguments(
                    "the commands come from the standard input: name a file in place of -")));
        }
        Path path = Path.of(name);
        if (Files.isRegularFile(path)) {
            return of(FileChannel.open(path));
        }
        try (InputStream pipe = Files.newInputStream(path)) {
            return copyOf(pipe);
        }
    }

    private static InputFile of(FileChannel file) {
        return new InputFile(() -> Channels.newInputStream(file.position(0)), file);
    }

    private static InputFile copyOf(InputStream pipe) throws IOException {
        byte[] start = pipe.readNBytes(MAX_MEMORY_BYTES);
        if (start.length < MAX_MEMORY_BYTES) {
            return new InputFile(() -> new ByteArrayInputStream(start), () -> { });
        }
        // Only the user can read this file, and on Unix it has no name once it is open.
        FileChannel copy = FileChannel.open(Files.createTempFile("kvsh-", ".json"),
                StandardOpenOption.READ, StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        try {
            OutputStream out = Channels.newOutputStream(copy);
            out.write(start);
            pipe.transferTo(out);
            return of(copy);
        } catch (IOException e) {
            copy.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        resource.close();
    }
}
