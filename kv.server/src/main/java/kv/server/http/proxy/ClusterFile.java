package kv.server.http.proxy;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kv.api.process.DurableFile;
import kv.member.config.RefusedStart;

/// The file `proxy/cluster` in the data directory, in the format of etcd 3.4: the peer URLs of the
/// cluster's members when the proxy last knew them. Used by one thread at a time.
final class ClusterFile {

    private static final String URLS = "PeerURLs";

    private final Path file;

    /// @param directory the proxy's directory
    ClusterFile(Path directory) {
        this.file = directory.resolve("cluster");
    }

    /// Returns the URLs; empty if the file does not exist yet.
    Optional<List<URI>> read() {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(JsonParser.parseString(Files.readString(file)).getAsJsonObject()
                    .getAsJsonArray(URLS).asList().stream()
                    .map(url -> URI.create(url.getAsString())).toList());
        } catch (RuntimeException e) { // Gson has many kinds
            throw RefusedStart.because("the proxy's list of members is damaged", file.toString())
                    .advise("delete this file; the proxy then uses --initial-cluster again");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /// Replaces the file.
    void write(List<URI> peerUrls) throws IOException {
        var urls = new JsonArray();
        peerUrls.forEach(url -> urls.add(url.toString()));
        var content = new JsonObject();
        content.add(URLS, urls);
        DurableFile.write(file, DurableFile.PUBLIC, content.toString());
    }
}
