package kv.integration.deploy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kv.harness.Await;
import kv.harness.Image;

/// The life of a pod on the [Kubelet]: its init containers, and one container with its probes and
/// restarts. Only the images `kvd` and `released` can be pulled. Unlike in Kubernetes, each restart
/// has a new address, and the delay before it does not grow. One thread runs the pod; any thread
/// may read its state.
final class Pod {

    private static final int RESTART_DELAY_S = 4;

    private final ControlPlane api;
    private final Node node;
    private final PodInputs inputs;
    private final SteadyWriter service;
    private final Manifest object;
    private final String path;
    private final List<Node.Container> runs = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> deletion = new CompletableFuture<>();
    private volatile boolean ready;

    Pod(ControlPlane api, Node node, PodInputs inputs, SteadyWriter service) {
        this.api = api;
        this.node = node;
        this.inputs = inputs;
        this.service = service;
        object = inputs.pod();
        path = "pods/" + object.text("metadata.name");
    }

    /// Assigns the pod to the node if its volume claims exist, and returns whether that succeeded.
    boolean bind() {
        return inputs.hasClaims() && api.send("POST", path + "/binding", Map.of(
                "metadata", Map.of("name", object.text("metadata.name"), "uid", uid()),
                "target", Map.of("name", "node"))).has("kind");
    }

    /// Runs and restarts the pod's containers until the pod is deleted.
    void run() {
        try {
            for (Manifest container : object.list("spec.initContainers")) {
                while (!deleted() && !runOnce(container)) {
                    delayRestart();
                }
            }
            Manifest main = object.list("spec.containers").getFirst();
            if (object.text("spec.restartPolicy").equals("Never")) {
                report(runOnce(main) ? "Succeeded" : "Failed");
                deletion.join();
            }
            while (!deleted()) {
                runOnce(main);
                delayRestart();
            }
            api.send("DELETE", path,
                    Map.of("gracePeriodSeconds", 0, "preconditions", Map.of("uid", uid())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void delayRestart() {
        deletion.copy().completeOnTimeout(null, RESTART_DELAY_S, TimeUnit.SECONDS).join();
    }

    /// @return whether the container has exited with code 0
    private boolean runOnce(Manifest container) throws IOException {
        String name = container.text("image");
        while (!deleted() && !(name.matches("kvd|released") && inputs.hasVariables(container))) {
            delayRestart();
        }
        if (deleted()) {
            return false;
        }
        String host = object.text("metadata.name") + (object.has("spec.subdomain")
                ? "." + object.text("spec.subdomain") + ".default.svc.cluster.local" : "");
        Node.Container run = node.start(host, inputs.spec(container),
                name.equals("kvd") ? Image.BUILT : Image.released());
        runs.add(run);
        if (container.has("readinessProbe")) {
            probe(container, run);
        } else {
            while (run.process().runs() && !deleted()) {
                Await.pause(Kubelet.POLL_MS);
            }
        }
        node.stop(run);
        return run.process().awaitEnd() == 0;
    }

    /// Runs the container's probes until the container has exited or must be stopped.
    private void probe(Manifest container, Node.Container run) throws IOException {
        var startup = new Probe(container, "startupProbe", run.address());
        var liveness = new Probe(container, "livenessProbe", run.address());
        var readiness = new Probe(container, "readinessProbe", run.address());
        report("Running");
        while (run.process().runs() && !deleted() && !startup.failed() && !liveness.failed()) {
            (startup.passes() ? List.of(liveness, readiness) : List.of(startup))
                    .forEach(Probe::runIfDue);
            setReady(readiness.passes());
            Await.pause(Kubelet.POLL_MS);
        }
        setReady(false);
    }

    private void setReady(boolean now) {
        if (now == ready) {
            return;
        }
        if (now) {
            service.add(container());
        } else {
            service.remove(container());
        }
        ready = now;
        report("Running");
    }

    private void report(String phase) {
        api.send("PATCH", path + "/status", Map.of("metadata", Map.of("uid", uid()),
                "status", Map.of("phase", phase, "conditions", List.of(Map.of(
                        "type", "Ready", "status", ready ? "True" : "False",
                        "lastTransitionTime", Instant.now().toString())))));
    }

    /// Stops the container, and then removes the pod from Kubernetes.
    void delete() {
        deletion.complete(null);
    }

    /// As [#delete()], but without an orderly stop.
    void crash() {
        runs.stream().filter(run -> run.process().runs()).forEach(node::kill);
        delete();
    }

    boolean deleted() {
        return deletion.isDone();
    }

    boolean ready() {
        return ready && !deleted();
    }

    String uid() {
        return object.text("metadata.uid");
    }

    /// The container that was started last.
    Node.Container container() {
        return runs.getLast();
    }

    /// The output of all containers that the pod has run.
    String log() {
        return runs.stream().map(run -> run.process().log()).collect(Collectors.joining());
    }

    String tail() {
        return runs.isEmpty() ? "no container has started" : container().process().tail();
    }
}
