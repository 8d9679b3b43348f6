package kv.integration.deploy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Turns a container of a pod into a command, with the ConfigMaps, secrets and claims that
/// Kubernetes has at that moment.
///
/// @param directory the parent of the folders that are created for the pod's volumes
record PodInputs(ControlPlane api, ManifestPart pod, Path directory) {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\((\\w+)\\)");
    private static final String CLAIM = "persistentVolumeClaim.claimName";
    private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

    /// Whether all volume claims of the pod exist, and none is being deleted.
    boolean hasClaims() {
        return pod.list("spec.volumes").stream().filter(volume -> volume.has(CLAIM))
                .map(this::claim).allMatch(claim ->
                        claim.has("metadata") && !claim.has("metadata.deletionTimestamp"));
    }

    private ManifestPart claim(ManifestPart volume) {
        return api.get("persistentvolumeclaims/" + volume.text(CLAIM));
    }

    /// Whether the ConfigMaps exist that the container requires.
    boolean hasVariables(ManifestPart container) {
        return container.list("envFrom").stream().map(source -> source.at("configMapRef"))
                .filter(source -> source.has("name") && !source.has("optional"))
                .allMatch(source -> api.get("configmaps/" + source.text("name")).has("metadata"));
    }

    ContainerSpec spec(ManifestPart container) throws IOException {
        Map<String, String> variables = variables(container);
        ContainerSpec spec = ContainerSpec.of("kvd").with(variables)
                .withUser(pod.text("spec.securityContext.runAsUser"))
                .running(Stream.of("command", "args").flatMap(key -> container.texts(key).stream())
                        .map(word -> expand(word, variables)).toList());
        for (ManifestPart mount : container.list("volumeMounts")) {
            spec = spec.mounting(
                    mount.text("mountPath"), folder(pod.named("spec.volumes", mount.text("name"))));
        }
        return spec;
    }

    private Path folder(ManifestPart volume) throws IOException {
        ManifestPart owner = volume.has(CLAIM) ? claim(volume) : pod;
        Path folder = Files.createDirectories(
                directory.resolve(volume.text("name") + "-" + owner.text("metadata.uid")));
        if (volume.has("secret")) {
            for (var entry : secret(volume.text("secret.secretName")).entrySet()) {
                Files.writeString(folder.resolve(entry.getKey()), entry.getValue());
            }
        }
        return folder;
    }

    private Map<String, String> variables(ManifestPart container) {
        Map<String, String> variables = new HashMap<>();
        for (ManifestPart source : container.list("envFrom")) {
            String prefix = source.has("prefix") ? source.text("prefix") : "";
            (source.has("secretRef") ? secret(source.text("secretRef.name"))
                    : api.get("configmaps/" + source.text("configMapRef.name")).map("data"))
                    .forEach((name, value) -> variables.put(prefix + name, value));
        }
        for (ManifestPart variable : container.list("env")) {
            variables.put(variable.text("name"), variable.has("valueFrom")
                    ? valueFrom(variable.at("valueFrom"))
                    : expand(variable.text("value"), variables));
        }
        if (container.has("resources.limits.memory")) { // Java sees no control group here
            variables.put("KVD_JVM_OPTS", QUICK_START + " -XX:MaxRAM="
                    + container.text("resources.limits.memory").replace("i", ""));
        }
        variables.put("KVSH_JVM_OPTS", QUICK_START);
        return variables;
    }

    private String valueFrom(ManifestPart source) {
        return source.has("fieldRef") ? pod.text(source.text("fieldRef.fieldPath"))
                : secret(source.text("secretKeyRef.name")).get(source.text("secretKeyRef.key"));
    }

    private Map<String, String> secret(String name) {
        Map<String, String> entries = api.get("secrets/" + name).map("data");
        entries.replaceAll((_, value) ->
                new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8));
        return entries;
    }

    private static String expand(String text, Map<String, String> variables) {
        return REFERENCE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                found.group(1) == null ? "$"
                        : variables.getOrDefault(found.group(1), found.group())));
    }
}
