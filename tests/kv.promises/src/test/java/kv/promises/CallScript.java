package kv.promises;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonParser;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3lockpb.LockRequest;
import kv.harness.RpcClient;

/// Makes the calls of `calls/script.txt`. A line is `CALLER TARGET REQUEST => OUTCOME`:
///
/// - The caller is `-` for nobody, `NAME:PASSWORD`, or the name of a user who has logged in. Any
///   other word is sent as a token.
/// - The target is a gRPC method such as `KV/Put`, with a request in protobuf's text format, or
///   `METHOD:PATH` for HTTP, with a request in JSON.
/// - The outcome is the status, and the text of a refusal.
final class CallScript implements AutoCloseable {

    static final String FILE = "calls/script.txt";

    private static final String ARROW = " => ";
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(2);

    private final URI server;
    private final RpcClient client;
    private final Map<String, String> tokens = new HashMap<>(Map.of("-", ""));
    private final SortedSet<String> responseFields = new TreeSet<>();

    CallScript(URI server) {
        this.server = server;
        client = new RpcClient(server);
    }

    /// Makes all calls, and returns the lines of the script with the outcomes of this server.
    List<String> play() throws IOException, InterruptedException {
        List<String> played = new ArrayList<>();
        for (String line : Released.lines(FILE)) {
            String call = line.split(ARROW)[0];
            played.add(line.isEmpty() || line.startsWith("#")
                    ? line : call + ARROW + execute(call));
        }
        return played;
    }

    /// The [fields][Surface#fields] of all answers under `/kvd/`.
    SortedSet<String> responseFields() {
        return responseFields;
    }

    private String execute(String call) throws IOException, InterruptedException {
        String[] words = call.split(" ", 3);
        String request = words.length == 3 ? words[2] : "";
        return words[1].contains(":") ? http(words[0], words[1].split(":", 2), request)
                : grpc(words[0], method(words[1]), request);
    }

    private String grpc(String caller, MethodDescriptor method, String text) throws IOException {
        var request = DynamicMessage.newBuilder(method.getInputType());
        TextFormat.merge(text, request);
        try {
            Iterator<DynamicMessage> responses = client.serverStreaming(
                    method.getService().getFullName() + "/" + method.getName(), request.build(),
                    DynamicMessage.getDefaultInstance(method.getOutputType()), token(caller),
                    CALL_TIMEOUT);
            DynamicMessage first = responses.next();
            if (method.getName().equals("Authenticate")) {
                tokens.put(AuthenticateRequest.parseFrom(request.build().toByteString()).getName(),
                        AuthenticateResponse.parseFrom(first.toByteString()).getToken());
            }
            // A watch stays open, so that the member has a watcher to report.
            if (!method.getName().equals("Watch")) {
                responses.forEachRemaining(_ -> { });
            }
            return "OK";
        } catch (StatusRuntimeException refusal) {
            return refusal.getMessage();
        }
    }

    private static MethodDescriptor method(String name) {
        return Stream.of(PutRequest.getDescriptor(), LockRequest.getDescriptor(),
                        CampaignRequest.getDescriptor())
                .flatMap(message -> message.getFile().getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> method.getFullName().endsWith("." + name.replace('/', '.')))
                .findFirst().orElseThrow();
    }

    private String http(String caller, String[] target, String body)
            throws IOException, InterruptedException {
        URI url = server.resolve(target[1]);
        HttpRequest.Builder request = HttpRequest.newBuilder(url)
                .method(target[0], HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", "application/json")
                .header("X-Forwarded-For", "192.0.2.1");
        if (!caller.equals("-")) {
            request.header("Authorization", caller.contains(":")
                    ? "Basic " + Base64.getEncoder().encodeToString(caller.getBytes(UTF_8))
                    : token(caller));
        }
        HttpResponse<String> response = HttpRequests.send(request.build());
        if (response.statusCode() >= 400) {
            return response.statusCode() + response.headers().firstValue("Kvd-Status")
                    .map(code -> " Kvd-Status " + code).orElse("") + ": " + response.body().strip();
        }
        if (url.getPath().startsWith("/kvd/")) {
            responseFields.addAll(
                    Surface.fields(url.getPath(), JsonParser.parseString(response.body())));
        }
        return String.valueOf(response.statusCode());
    }

    private String token(String caller) {
        return tokens.getOrDefault(caller, caller);
    }

    @Override
    public void close() {
        client.close();
    }
}
