package kv.server;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A member in the test's JVM, with requests to its client port.
record TestServer(Kvd kvd) implements AutoCloseable {

    private static final String ANY_PORT = "http://127.0.0.1:0";

    /// @param flags override the defaults, which make a single-member cluster on free ports
    static TestServer start(Path directory, String... flags) {
        return new TestServer(Kvd.builder().flag("data-dir", directory)
                .flag("storage-engine", "heap").flag("listen-client-urls", ANY_PORT)
                .flag("advertise-client-urls", ANY_PORT).flag("listen-peer-urls", ANY_PORT)
                .arguments(List.of(flags)).start());
    }

    /// Waits until the member serves clients.
    URI url() {
        kvd.ready().join();
        return kvd.clientUrls().getFirst();
    }

    /// Sends a request, and returns the open connection.
    ///
    /// @param json the body, with `'` in place of `"`; empty for a GET
    static Socket send(URI url, String path, String json, String... headers) throws IOException {
        var socket = new Socket(url.getHost(), url.getPort());
        String head = (json.isEmpty() ? "GET " : "POST ") + path + " HTTP/1.0\r\n"
                + Stream.of(headers).map(line -> line + "\r\n").collect(Collectors.joining())
                + "Content-Length: " + json.length() + "\r\n\r\n";
        socket.getOutputStream()
                .write((head + json.replace('\'', '"')).getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    /// Returns the whole response to a request, with `'` for `"`.
    static String ask(URI url, String path, String json, String... headers) throws IOException {
        try (Socket socket = send(url, path, json, headers)) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .replace('"', '\'');
        }
    }

    String ask(String path, String json, String... headers) throws IOException {
        return ask(url(), path, json, headers);
    }

    static BufferedReader lines(Socket socket) throws IOException {
        return new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    /// Adds up the series of a metric.
    ///
    /// @param page the response to `/metrics`
    /// @param series the name, and after spaces any parts of the labels
    /// @throws java.util.NoSuchElementException if there is none
    static double metricSum(String page, String series) {
        List<String> parts = List.of(series.split(" "));
        return page.lines().filter(line -> line.startsWith(parts.getFirst() + " ")
                        || line.startsWith(parts.getFirst() + "{"))
                .filter(line -> parts.stream().allMatch(line::contains))
                .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
                .reduce(Double::sum).orElseThrow();
    }

    @Override
    public void close() {
        kvd.close();
    }
}
