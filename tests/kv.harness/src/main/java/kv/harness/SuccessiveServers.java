package kv.harness;

import com.google.gson.Gson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import kv.server.Kvd;

/// Runs several servers one after the other in one JVM of the image. Unlike a process for each
/// server, this loads and compiles the classes only once.
///
/// [HostedMember] starts this program on the class path of the image.
/// A line of standard input with flags, a JSON array, starts a server, and the response is a line
/// with its client URL. An empty line stops it, and the response is an empty line.
final class SuccessiveServers {

    private SuccessiveServers() {
    }

    public static void main(String[] unused) throws IOException {
        var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            List<String> flags = List.of(new Gson().fromJson(line, String[].class));
            try (Kvd server = Kvd.builder().arguments(flags).start()) {
                server.ready().join();
                System.out.println(server.clientUrls().getFirst());
                lines.readLine();
            }
            System.out.println();
        }
        System.exit(0);
    }
}
