package kv.tck;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the output of `strace -f -xx`, in which strings are in hexadecimal and so cannot contain
/// special characters. A call during which another thread makes a call is printed as two lines. It
/// takes effect where it returns, but a sync only covers the calls that had returned when it began,
/// and a close takes effect where it begins: another thread may get the same number before it
/// returns.
final class TraceReader {

    /// The options of `strace`. Reads only move a position, so their data is left out. A question
    /// mark allows a call that the processor's architecture lacks.
    static final List<String> OPTIONS = List.of("-f", "--seccomp-bpf", "-xx", "-s", "100000000",
            "-e", "raw=read,readv", "-e", "trace=openat,close,lseek,read,readv,write,writev,"
            + "pwrite64,pwritev,pwritev2,ftruncate,fsync,fdatasync,?rename,?renameat,renameat2,"
            + "?unlink,unlinkat,?mkdir,mkdirat,?rmdir,?creat,truncate,?link,linkat,sendfile,"
            + "copy_file_range");

    private static final Pattern CALL =
            Pattern.compile("(\\d+) +(\\w+)\\((.*)\\) += (-?\\d\\w*).*");
    private static final Pattern BEGUN = Pattern.compile("(\\d+) +(.*) <unfinished \\.\\.\\.>");
    private static final Pattern RESUMED = Pattern.compile("(\\d+) +<\\.\\.\\. \\w+ resumed>(.*)");

    private static final String CLOSE = "close(";

    private final RecordedFiles files;
    private final Recording recording = new Recording();
    private final Map<String, String> begunLines = new HashMap<>();
    private final Map<String, Integer> begunAt = new HashMap<>();

    private TraceReader(Path directory) {
        files = new RecordedFiles(directory, recording);
    }

    static Recording read(Path trace, Path directory) throws IOException {
        TraceReader reader = new TraceReader(directory);
        try (BufferedReader lines = Files.newBufferedReader(trace, ISO_8859_1)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                reader.take(line);
            }
        }
        return reader.recording;
    }

    private void take(String line) {
        if (line.endsWith("<unfinished ...>")) {
            Matcher begun = BEGUN.matcher(line);
            if (begun.matches()) {
                begunLines.put(begun.group(1), begun.group(2));
                begunAt.put(begun.group(1), recording.steps().size());
                if (begun.group(2).startsWith(CLOSE)) {
                    files.close(handle(begun.group(2).substring(CLOSE.length()).strip()));
                }
            }
            return;
        }
        Matcher resumed = line.contains(" resumed>") ? RESUMED.matcher(line) : null;
        if (resumed != null && resumed.matches()) {
            String thread = resumed.group(1);
            String begun = begunLines.remove(thread);
            int began = begunAt.remove(thread);
            if (!begun.startsWith(CLOSE)) {
                call(thread + " " + begun + resumed.group(2), began);
            }
        } else {
            call(line, recording.steps().size());
        }
    }

    private void call(String line, int began) {
        Matcher call = CALL.matcher(line);
        if (!call.matches() || call.group(4).startsWith("-")) {
            return;
        }
        String[] arguments = call.group(3).split(", ");
        long result = Long.decode(call.group(4));
        if (!changeContent(call.group(2), arguments, result, began)
                && !changeNames(call.group(2), arguments, result)) {
            requireForeign(call.group(2), arguments);
        }
    }

    /// @return false if it is not such a call
    private boolean changeContent(String call, String[] arguments, long result, int began) {
        int handle = handle(arguments[0]);
        switch (call) {
            case "close" -> files.close(handle);
            case "lseek" -> files.seek(handle, result);
            case "read", "readv" -> files.skip(handle, result);
            case "write", "writev" -> written(handle, bytes(arguments, result));
            case "pwrite64", "pwritev" -> files.write(handle,
                    Long.parseLong(arguments[arguments.length - 1]), bytes(arguments, result));
            case "ftruncate" -> files.resize(handle, Long.parseLong(arguments[1]));
            case "fsync", "fdatasync" -> files.sync(handle, began);
            default -> {
                return false;
            }
        }
        return true;
    }

    /// @return false if it is not such a call
    private boolean changeNames(String call, String[] arguments, long result) {
        switch (call) {
            case "openat" -> files.open(path(arguments, 1), arguments[2], (int) result);
            case "rename" -> files.rename(path(arguments, 0), path(arguments, 1));
            case "renameat", "renameat2" -> files.rename(path(arguments, 1), path(arguments, 3));
            case "unlink", "rmdir" -> files.delete(path(arguments, 0));
            case "unlinkat" -> files.delete(path(arguments, 1));
            case "mkdir" -> files.createFolder(path(arguments, 0));
            case "mkdirat" -> files.createFolder(path(arguments, 1));
            default -> {
                return false;
            }
        }
        return true;
    }

    /// Fails if a call that this class does not support concerns a recorded file. Such calls for
    /// other files are ignored.
    private void requireForeign(String call, String[] arguments) {
        for (int i = 0; i < arguments.length; i++) {
            boolean isHandle = i == 0 || i == 2 && call.equals("copy_file_range");
            if (arguments[i].startsWith("\"") ? files.contains(path(arguments, i))
                    : isHandle && files.isOpen(handle(arguments[i]))) {
                throw new IllegalStateException("the tests of power failures cannot follow " + call
                        + "; use write, writev, pwrite or pwritev");
            }
        }
    }

    private void written(int handle, byte[] bytes) {
        if (handle == 1) {
            new String(bytes, UTF_8).lines()
                    .forEach(line -> recording.steps().add(new Recording.Said(line)));
        } else {
            files.write(handle, bytes);
        }
    }

    /// The path in an argument. A relative one begins at the folder in the argument before it.
    private Path path(String[] arguments, int index) {
        String quoted = arguments[index];
        String text = new String(bytes(new String[] {quoted}, (quoted.length() - 2) / 4), UTF_8);
        return files.resolve(index == 0 ? -1 : handle(arguments[index - 1]), text);
    }

    /// The file descriptor in an argument, or -1.
    private static int handle(String argument) {
        return Character.isDigit(argument.charAt(0)) ? Long.decode(argument).intValue() : -1;
    }

    /// Decodes the first bytes of the strings in the arguments, such as `"\x41\x42"`. A gathering
    /// write has several.
    private static byte[] bytes(String[] arguments, long length) {
        ByteBuffer bytes = ByteBuffer.allocate((int) length);
        for (String argument : arguments) {
            int end = argument.lastIndexOf('"');
            for (int at = argument.indexOf('"') + 1; at < end && bytes.hasRemaining(); at += 4) {
                bytes.put((byte) HexFormat.fromHexDigits(argument, at + 2, at + 4));
            }
        }
        if (bytes.hasRemaining()) {
            throw new IllegalStateException("strace has shortened the data of a write");
        }
        return bytes.array();
    }
}
