package kv.integration.start;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.RunningProcess;
import kv.integration.start.RecordedStarts.Start;

/// One recorded configuration. Creates its files and starts the image with it.
///
/// @param json the recorded case
/// @param directory the working directory, which does not exist yet
/// @param certificates files that some cases use
/// @param notices reports when a server is ready
record RecordedStart(JsonObject json, Path directory, Path certificates, ReadyNotices notices) {

    private static final long LIMIT_S = 60;
    /// Time in seconds for which a server must not get ready if etcd waited for something in this
    /// case.
    private static final long WAITING_S = 10;

    /// Starts the image.
    ///
    /// @param waits whether it is expected to wait for something, so that it is not ready soon
    Start run(boolean waits) throws IOException {
        Files.createDirectories(directory);
        if (json.has("config")) {
            Files.writeString(
                    directory.resolve("etcd.yaml"), filled(json.get("config").getAsString()));
        }
        Deque<AutoCloseable> opened = new ArrayDeque<>();
        try {
            if (json.has("setup")) {
                for (JsonElement step : json.getAsJsonArray("setup")) {
                    prepare(step.getAsJsonArray(), opened);
                }
            }
            return start(waits);
        } finally {
            while (!opened.isEmpty()) {
                close(opened.pop());
            }
        }
    }

    private void prepare(JsonArray step, Deque<AutoCloseable> opened) throws IOException {
        switch (step.get(0).getAsString()) {
            case "dummy" -> {
                shell("ip address add 192.0.2.10/24 dev lo && ip route add default dev lo");
                opened.push(() -> shell(
                        "ip route del default; ip address del 192.0.2.10/24 dev lo"));
            }
            case "listen" -> opened.push(new ServerSocket(step.get(2).getAsInt(), 1,
                    InetAddress.getByName(step.get(1).getAsString())));
            case "bg" -> opened.push(ready(texts(step.get(1)))::stop);
            case "prerun" -> ready(texts(step.get(1))).stop();
            case "mkdir" -> shell("mkdir -p " + step.get(1).getAsString() + " && chmod "
                    + (step.size() > 2 ? step.get(2).getAsString() : "755") + " "
                    + step.get(1).getAsString());
            case "file" -> Files.writeString(directory.resolve(step.get(1).getAsString()),
                    step.get(2).getAsString());
            case "sh" -> shell(step.get(1).getAsString());
            default -> throw new IllegalArgumentException(step.toString());
        }
    }

    /// Starts another server that the case needs, and waits until it is ready.
    private RunningProcess ready(List<String> arguments) throws IOException {
        long before = notices.count();
        RunningProcess server = launch(arguments);
        server.await("it is ready", () -> notices.count() > before);
        return server;
    }

    private Start start(boolean waits) throws IOException {
        long before = notices.count();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(waits ? WAITING_S : LIMIT_S);
        RunningProcess server = launch(texts(json.get("args")));
        Await.until("the start is decided", () -> notices.count() > before || !server.isAlive()
                || System.nanoTime() - deadline > 0);
        boolean ready = notices.count() > before;
        boolean ended = !ready && !server.isAlive();
        int code = server.stop();
        String outcome = ready ? "starts" : !ended ? "waits" : code == 0 ? "exits" : "refuses";
        return new Start(outcome, ended ? code : 0, server.log()
                .replace(certificates.toString(), "<DIR>/certs")
                .replace(directory.toString(), "<DIR>"));
    }

    private RunningProcess launch(List<String> arguments) throws IOException {
        String limit = json.has("fdlimit") ? "ulimit -n " + json.get("fdlimit") + " && " : "";
        Map<String, String> variables = new HashMap<>();
        if (json.has("env")) {
            json.getAsJsonObject("env").asMap()
                    .forEach((name, value) -> variables.put(name, filled(value.getAsString())));
        }
        return LinkedImage.BUILT.kvd().wrappedBy("sh", "-c", limit + "exec \"$@\"", "sh")
                .inDirectory(directory).withoutEnv("ETCD.*")
                .withEnv("NOTIFY_SOCKET", notices.socket()).withEnv(variables)
                .start(arguments);
    }

    private List<String> texts(JsonElement array) {
        return array.getAsJsonArray().asList().stream()
                .map(text -> filled(text.getAsString())).toList();
    }

    private String filled(String text) {
        return text.replace("${DIR}", directory.toString())
                .replace("<DIR>", directory.toString())
                .replace("${CERTS}", certificates.toString());
    }

    private void shell(String command) throws IOException {
        ExternalCommand.of("sh", "-c", command).inDirectory(directory).run();
    }

    private static void close(AutoCloseable part) throws IOException {
        try {
            part.close();
        } catch (Exception e) {
            throw new IOException(e);
        }
    }
}
