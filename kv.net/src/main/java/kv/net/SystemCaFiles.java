package kv.net;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the authorities of the system where Go does on Linux: in the first bundle that can be
/// read, and in all files of some directories. `SSL_CERT_FILE` replaces the list of bundles, and
/// `SSL_CERT_DIR` that of directories. What cannot be read is skipped.
public final class SystemCaFiles {

    private static final List<String> BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/pki/tls/cacert.pem",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/ssl/cert.pem");
    private static final String DIRECTORIES = "/etc/ssl/certs:/etc/pki/tls/certs";

    private SystemCaFiles() {
    }

    /// Returns the content of each file.
    public static Stream<byte[]> read(Map<String, String> environment) {
        String file = environment.getOrDefault("SSL_CERT_FILE", "");
        String directories = environment.getOrDefault("SSL_CERT_DIR", "");
        Stream<byte[]> bundle = (file.isEmpty() ? BUNDLES : List.of(file)).stream().map(Path::of)
                .flatMap(path -> content(path).stream()).limit(1);
        Stream<byte[]> others = Arrays
                .stream((directories.isEmpty() ? DIRECTORIES : directories).split(":"))
                .filter(directory -> !directory.isEmpty())
                .flatMap(directory -> files(Path.of(directory)).stream())
                .flatMap(path -> content(path).stream());
        return Stream.concat(bundle, others);
    }

    private static List<Path> files(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> Files.isRegularFile(file) && !isAlias(file)).toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /// Whether a file is a link to another one in its directory, such as those named by a hash.
    private static boolean isAlias(Path file) {
        try {
            return Files.isSymbolicLink(file) && Files.readSymbolicLink(file).getParent() == null;
        } catch (IOException e) {
            return false;
        }
    }

    private static Optional<byte[]> content(Path file) {
        try {
            return Optional.of(Files.readAllBytes(file));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
