package kv.server.assembly;

import com.google.gson.Gson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.member.RunningMember;
import kv.member.log.Logging;
import kv.server.flags.Flags;
import kv.server.plugin.PluginCatalog;

/// Runs several servers one after the other in one JVM of the image. Unlike a process for each
/// server, this loads and compiles the classes only once.
///
/// `kv.integration.program.ServerHost` starts this program with the class patched into `kv.server`.
/// A line of standard input with flags, a JSON array, starts a server, and the response is a line
/// with its client URL. An empty line stops it, and the response is an empty line.
final class SuccessiveServers {

    private SuccessiveServers() {
    }

    public static void main(String[] unused) throws IOException {
        var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        var running = new Assembly();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.isEmpty()) {
                running.close();
                System.out.println();
            } else {
                running = new Assembly();
                System.out.println(start(new Gson().fromJson(line, String[].class), running));
            }
        }
        running.close();
        System.exit(0);
    }

    private static String start(String[] flags, Assembly assembly) {
        if (!(Flags.read(List.of(flags), Map.of()) instanceof Flags.Request.Run run)) {
            throw new IllegalArgumentException(String.join(" ", flags));
        }
        Logging.install(run.config().log(), false);
        var plugins = Path.of(System.getProperty("java.home"), "plugins");
        var assembler = new ServerAssembler(
                run.config(), PluginCatalog.open(Optional.of(plugins)), assembly);
        RunningMember member = assembler.startMember(() -> { });
        member.ready().join();
        assembler.serveClients();
        return assembler.clientUrl().toString();
    }
}
