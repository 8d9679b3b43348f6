package kv.net.dns;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import kv.net.FileThreads;

/// A configuration file that is parsed again when it has changed. If a virtual thread asks for the
/// content, the file is read on one of the [FileThreads]. Thread-safe.
///
/// @param <T> the parsed content
final class ReloadedConfigFile<T> {

    private record Version<T>(List<Object> stamp, T content) { }

    private final Path path;
    private final Function<List<List<String>>, T> parser;
    private final Executor reader = FileThreads.serial("kvd-names");
    private volatile Version<T> lastVersion;

    /// @param parser receives the words of each line, without comments and empty lines; no lines if
    ///     the file is missing or forbidden
    ReloadedConfigFile(Path path, Function<List<List<String>>, T> parser) {
        this.path = path;
        this.parser = parser;
    }

    /// @throws IOException if the file cannot be read now and never was
    T content() throws IOException {
        if (!Thread.currentThread().isVirtual()) {
            return read();
        }
        var content = new CompletableFuture<T>();
        reader.execute(() -> {
            try {
                content.complete(read());
            } catch (IOException | RuntimeException e) {
                content.completeExceptionally(e);
            }
        });
        try {
            return content.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e;
        }
    }

    private T read() throws IOException {
        Version<T> known = lastVersion;
        try {
            var file = Files.readAttributes(path, BasicFileAttributes.class);
            List<Object> stamp =
                    Arrays.asList(file.lastModifiedTime(), file.size(), file.fileKey());
            if (known == null || !known.stamp().equals(stamp)) {
                known = new Version<>(stamp, parser.apply(
                        splitIntoWords(Files.readString(path, StandardCharsets.ISO_8859_1))));
                lastVersion = known;
            }
        } catch (NoSuchFileException | AccessDeniedException e) {
            return parser.apply(List.of());
        } catch (IOException e) {
            // Keep the last content: a lack of file descriptors must not make names unknown.
            if (known == null) {
                throw e;
            }
        }
        return known.content();
    }

    static List<List<String>> splitIntoWords(String text) {
        return text.lines().map(line -> line.split("#", 2)[0].strip())
                .filter(line -> !line.isEmpty()).map(line -> List.of(line.split("\\s+"))).toList();
    }
}
