package kv.server.http;

import com.google.gson.Gson;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.process.OpenFileLimit;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.text.SecretRedactor;
import kv.member.call.InternalCall;
import kv.transport.http.PlainText;

/// `/debug/vars`: command line, memory and Raft status as JSON, with the names that etcd uses.
public final class DebugVars implements HttpHandler {

    private static final String PATH = "/debug/vars";
    private static final Gson GSON = new Gson();

    private final MaintenanceService maintenance;

    /// @param maintenance the service that reports the Raft status
    public DebugVars(MaintenanceService maintenance) {
        this.maintenance = maintenance;
    }

    @Override
    public Set<String> prefixes() {
        return Set.of(PATH);
    }

    @Override
    public void handle(HttpExchange exchange) {
        if (!exchange.path().equals(PATH)) {
            PlainText.notFound(exchange);
        } else if (!exchange.method().equals("GET")) {
            PlainText.methodNotAllowed(exchange, "GET");
        } else {
            maintenance.status(new InternalCall(), StatusRequest.getDefaultInstance(),
                    new Reply<>() {
                        @Override
                        public void complete(StatusResponse status) {
                            respond(exchange, raft(status));
                        }

                        @Override
                        public void fail(KvException refusal) {
                            respond(exchange, Map.of("error", refusal.getMessage()));
                        }
                    });
        }
    }

    private static void respond(HttpExchange exchange, Map<String, Object> raft) {
        Map<String, Object> variables = new TreeMap<>();
        variables.put("cmdline", commandLine());
        variables.put("file_descriptor_limit", OpenFileLimit.softLimit().orElse(0));
        variables.put("memstats", memory());
        variables.put("raft.status", raft);
        exchange.respond(200, Map.of("Content-Type", "application/json; charset=utf-8"),
                GSON.toJson(variables).getBytes(StandardCharsets.UTF_8));
    }

    /// The arguments of the process, with passwords removed.
    private static List<String> commandLine() {
        ProcessHandle.Info process = ProcessHandle.current().info();
        Optional<String[]> arguments = process.arguments();
        return SecretRedactor.redactArguments(Stream.concat(process.command().stream(),
                arguments.stream().flatMap(Stream::of)).toList());
    }

    private static Map<String, Object> memory() {
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
        Map<String, Object> memory = new LinkedHashMap<>();
        memory.put("HeapAlloc", heap.getUsed());
        memory.put("HeapSys", heap.getCommitted());
        memory.put("HeapMax", heap.getMax());
        memory.put("NumGC", collectors.stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount).sum());
        memory.put("PauseTotalNs", collectors.stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime).sum() * 1_000_000);
        return memory;
    }

    private static Map<String, Object> raft(StatusResponse status) {
        long id = status.getHeader().getMemberId();
        Map<String, Object> raft = new LinkedHashMap<>();
        raft.put("id", Long.toHexString(id));
        raft.put("term", status.getRaftTerm());
        raft.put("commit", status.getRaftIndex());
        raft.put("applied", status.getRaftAppliedIndex());
        raft.put("lead", Long.toHexString(status.getLeader()));
        raft.put("raftState", id == status.getLeader() ? "StateLeader" : "StateFollower");
        return raft;
    }
}
