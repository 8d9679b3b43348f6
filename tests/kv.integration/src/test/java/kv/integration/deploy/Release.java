package kv.integration.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.harness.Command;
import kv.harness.Outcome;

/// The objects that helm renders from the chart, and what Kubernetes makes of them.
record Release(List<Manifest> objects) {

    static final Path CHART = ContainerSpec.JLINK.resolve("deploy/chart");
    /// The charts of 0.3 and of the previous release.
    static final Path FIRST_CHART = released("d9b154be");
    static final Path PREVIOUS_CHART = released("8171441c");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

    private static Path released(String commit) {
        return ContainerSpec.JLINK.resolveSibling("tests/golden/released/chart/" + commit);
    }

    /// @param values as for helm's `--set`
    static Release render(String values, String... flags) throws IOException {
        return render(CHART, values, flags);
    }

    static Release render(Path chart, String values, String... flags) throws IOException {
        return new Release(Manifest.parse(
                helm("template", chart, values).succeed(List.of(flags))));
    }

    static Outcome helm(String command, String values) throws IOException {
        return helm(command, CHART, values).run();
    }

    private static Command helm(String command, Path chart, String values) {
        // With a configuration of the user, helm might print warnings about it.
        return Command.of("helm").set("KUBECONFIG", "/nonexistent").with(command, chart,
                command.equals("lint") ? "--strict" : "--name-template=kvd", "--set", values);
    }

    /// The hooks of an event, in the order in which helm runs them.
    List<Manifest> hooks(String event) {
        return objects.stream().filter(object -> object.at("metadata.annotations").value() != null
                        && annotation(object, "hook").contains(event))
                .sorted(Comparator.comparing(
                        hook -> Integer.valueOf(annotation(hook, "hook-weight")))).toList();
    }

    private static String annotation(Manifest hook, String name) {
        return hook.map("metadata.annotations").get("helm.sh/" + name);
    }

    /// The names of the pods of all StatefulSets.
    List<String> pods() {
        return objects.stream().filter(object -> object.text("kind").equals("StatefulSet"))
                .flatMap(set -> IntStream.range(0, Integer.parseInt(set.text("spec.replicas")))
                        .mapToObj(ordinal -> set.text("metadata.name") + "-" + ordinal)).toList();
    }

    /// The StatefulSet of a pod.
    Manifest owner(String pod) {
        return object("StatefulSet", pod.substring(0, pod.lastIndexOf('-')));
    }

    Manifest object(String kind, String name) {
        return objects.stream().filter(object -> object.text("kind").equals(kind)
                && object.text("metadata.name").equals(name)).findFirst().orElseThrow();
    }

    Manifest statefulSet() {
        return object("StatefulSet", "kvd");
    }

    Manifest container() {
        return statefulSet().list("spec.template.spec.containers").getFirst();
    }

    List<Manifest> initContainers() {
        return statefulSet().list("spec.template.spec.initContainers");
    }

    /// The name that a pod has in DNS before it is ready.
    String host(String pod) {
        Manifest service = object("Service", owner(pod).text("spec.serviceName"));
        assertEquals("None", service.text("spec.clusterIP"));
        assertEquals("true", service.text("spec.publishNotReadyAddresses"));
        return pod + "." + service.text("metadata.name") + ".default.svc.cluster.local";
    }

    /// How a container of the pod with this name is started.
    ///
    /// @param owner the pod's StatefulSet or Job
    /// @param plan the entries of the ConfigMap that hooks write
    /// @param directory has a folder for each secret, and gets one for each claim
    ContainerSpec spec(Manifest owner, Manifest container, String name, Map<String, String> plan,
            Path directory) throws IOException {
        Manifest pod = owner.at("spec.template.spec");
        Map<String, String> variables = variables(container, name, plan, directory);
        ContainerSpec spec = ContainerSpec.of("kvd").with(variables).running(
                Stream.of("command", "args").flatMap(key -> container.texts(key).stream())
                        .map(word -> expand(word, variables)).toList());
        assertEquals(spec.user(), pod.text("securityContext.runAsUser"));
        for (Manifest mount : container.list("volumeMounts")) {
            String volume = mount.text("name");
            boolean claimed = owner.list("spec.volumeClaimTemplates").stream()
                    .anyMatch(claim -> claim.text("metadata.name").equals(volume));
            spec = spec.mounting(mount.text("mountPath"), directory.resolve(claimed
                    ? volume + "-" + name
                    : pod.named("volumes", volume).text("secret.secretName")));
        }
        return spec;
    }

    private Map<String, String> variables(Manifest container, String pod, Map<String, String> plan,
            Path directory) throws IOException {
        Map<String, String> variables = new HashMap<>();
        for (Manifest source : container.list("envFrom")) {
            variables.putAll(switch (source.at("configMapRef.name").value()) {
                case null -> entries(directory.resolve(source.text("secretRef.name")));
                case String name when name.equals("kvd-plan") -> plan;
                case Object name -> object("ConfigMap", name.toString()).map("data");
            });
        }
        for (Manifest variable : container.list("env")) {
            variables.put(variable.text("name"),
                    "metadata.name".equals(variable.at("valueFrom.fieldRef.fieldPath").value())
                            ? pod : expand(variable.text("value"), variables));
        }
        // Java sees no control group here.
        variables.put("KVD_JVM_OPTS",
                "-XX:MaxRAM=" + container.text("resources.limits.memory").replace("i", ""));
        return variables;
    }

    private static Map<String, String> entries(Path secret) throws IOException {
        Map<String, String> entries = new HashMap<>();
        for (String name : secret.toFile().list()) {
            entries.put(name, Files.readString(secret.resolve(name)));
        }
        return entries;
    }

    private static String expand(String text, Map<String, String> variables) {
        return REFERENCE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                variables.getOrDefault(found.group(1), found.group())));
    }
}
