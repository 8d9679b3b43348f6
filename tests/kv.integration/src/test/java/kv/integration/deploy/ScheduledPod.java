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
import kv.harness.LinkedImage;

/// The life of a pod on the [FakeKubelet]: its init containers, and one container with its probes
/// and restarts. Only the images `kvd` and `released` can be pulled. Unlike in Kubernetes, each
/// restart has a new address, and the delay before it does not grow. One thread runs the pod; any
/// thread may read its state.
final class ScheduledPod {

    private static final int RESTART_DELAY_SECONDS = 4;

    private final ControlPlane api;
    private final ContainerHost node;
    private final PodInputs inputs;
    private final SteadyWriter service;
    private final ManifestPart manifest;
    private final String path;
    private final List<ContainerHost.Container> startedContainers = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> deletion = new CompletableFuture<>();
    private volatile boolean ready;

    ScheduledPod(ControlPlane api, ContainerHost node, PodInputs inputs, SteadyWriter service) {
        this.api = api;
        this.node = node;
        this.inputs = inputs;
        this.service = service;
        manifest = inputs.pod();
        path = "pods/" + manifest.text("metadata.name");
    }

    /// Assigns the pod to the node if its volume claims exist, and returns whether that succeeded.
    boolean bind() {
        return inputs.hasClaims() && api.send("POST", path + "/binding", Map.of(
                "metadata", Map.of("name", manifest.text("metadata.name"), "uid", uid()),
                "target", Map.of("name", "node"))).has("kind");
    }

    /// Runs and restarts the pod's containers until the pod is deleted.
    void run() {
        try {
            for (ManifestPart container : manifest.list("spec.initContainers")) {
                while (!isDeleted() && !runOnce(container)) {
                    delayRestart();
                }
            }
            ManifestPart main = manifest.list("spec.containers").getFirst();
            if (manifest.text("spec.restartPolicy").equals("Never")) {
                reportPhase(runOnce(main) ? "Succeeded" : "Failed");
                deletion.join();
            }
            while (!isDeleted()) {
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
        deletion.copy().completeOnTimeout(null, RESTART_DELAY_SECONDS, TimeUnit.SECONDS).join();
    }

    /// @return whether the container has exited with code 0
    private boolean runOnce(ManifestPart container) throws IOException {
        String name = container.text("image");
        while (!isDeleted() && !(name.matches("kvd|released") && inputs.hasVariables(container))) {
            delayRestart();
        }
        if (isDeleted()) {
            return false;
        }
        String host = manifest.text("metadata.name") + (manifest.has("spec.subdomain")
                ? "." + manifest.text("spec.subdomain") + ".default.svc.cluster.local" : "");
        ContainerHost.Container run = node.start(host, inputs.spec(container),
                name.equals("kvd") ? LinkedImage.BUILT : LinkedImage.released());
        startedContainers.add(run);
        if (container.has("readinessProbe")) {
            runProbes(container, run);
        } else {
            while (run.process().isAlive() && !isDeleted()) {
                Await.pause(FakeKubelet.POLL_MS);
            }
        }
        node.stop(run);
        return run.process().awaitExit() == 0;
    }

    /// Runs the container's probes until the container has exited or must be stopped.
    private void runProbes(ManifestPart container, ContainerHost.Container run) throws IOException {
        var startup = new HttpProbe(container, "startupProbe", run.address());
        var liveness = new HttpProbe(container, "livenessProbe", run.address());
        var readiness = new HttpProbe(container, "readinessProbe", run.address());
        reportPhase("Running");
        while (run.process().isAlive() && !isDeleted() && !startup.hasFailed()
                && !liveness.hasFailed()) {
            (startup.isPassing() ? List.of(liveness, readiness) : List.of(startup))
                    .forEach(HttpProbe::runIfDue);
            setReady(readiness.isPassing());
            Await.pause(FakeKubelet.POLL_MS);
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
        reportPhase("Running");
    }

    private void reportPhase(String phase) {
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
        startedContainers.stream().filter(run -> run.process().isAlive()).forEach(node::kill);
        delete();
    }

    boolean isDeleted() {
        return deletion.isDone();
    }

    boolean isReady() {
        return ready && !isDeleted();
    }

    String uid() {
        return manifest.text("metadata.uid");
    }

    /// The container that was started last.
    ContainerHost.Container container() {
        return startedContainers.getLast();
    }

    /// The output of all containers that the pod has run.
    String log() {
        return startedContainers.stream().map(run -> run.process().log())
                .collect(Collectors.joining());
    }

    String tail() {
        return startedContainers.isEmpty()
                ? "no container has started" : container().process().tail();
    }
}
