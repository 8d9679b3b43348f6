package kv.integration.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.harness.Command;
import kv.harness.Outcome;

/// The objects that helm renders from the chart, and what Kubernetes makes of them.
record Release(List<Manifest> objects) {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

    /// @param values as for helm's `--set`
    static Release render(String values) throws IOException {
        return new Release(Manifest.parse(helm("template", values).succeeded()));
    }

    static Outcome helm(String command, String values) throws IOException {
        String chart = ContainerSpec.JLINK.resolve("deploy/chart").toString();
        // With a configuration of the user, helm might print warnings about it.
        return Command.of("helm").set("KUBECONFIG", "/nonexistent").run(command, chart,
                command.equals("lint") ? "--strict" : "--name-template=kvd", "--set", values);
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
        Manifest service = object("Service", statefulSet().text("spec.serviceName"));
        assertEquals("None", service.text("spec.clusterIP"));
        assertEquals("true", service.text("spec.publishNotReadyAddresses"));
        return pod + "." + service.text("metadata.name") + ".default.svc.cluster.local";
    }

    /// How a container of the pod with this name is started.
    ///
    /// @param directory has a folder for each secret, and gets one for each claim
    ContainerSpec spec(Manifest container, String name, Path directory) throws IOException {
        Manifest pod = statefulSet().at("spec.template.spec");
        Map<String, String> variables = variables(container, name, directory);
        ContainerSpec spec = ContainerSpec.of("kvd").with(variables).running(
                Stream.of("command", "args").flatMap(key -> container.texts(key).stream())
                        .map(word -> expand(word, variables)).toList());
        assertEquals(spec.user(), pod.text("securityContext.runAsUser"));
        for (Manifest mount : container.list("volumeMounts")) {
            String volume = mount.text("name");
            boolean claimed = statefulSet().list("spec.volumeClaimTemplates").stream()
                    .anyMatch(claim -> claim.text("metadata.name").equals(volume));
            spec = spec.mounting(mount.text("mountPath"), directory.resolve(claimed
                    ? volume + "-" + name
                    : pod.named("volumes", volume).text("secret.secretName")));
        }
        return spec;
    }

    private Map<String, String> variables(Manifest container, String pod, Path directory)
            throws IOException {
        Map<String, String> variables = new HashMap<>();
        for (Manifest source : container.list("envFrom")) {
            variables.putAll(source.at("secretRef").value() == null
                    ? object("ConfigMap", source.text("configMapRef.name")).map("data")
                    : entries(directory.resolve(source.text("secretRef.name"))));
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
        return REFERENCE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(variables.get(found.group(1))));
    }
}
