package kv.integration.deploy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;

/// The objects that helm renders from the chart without a cluster.
record RenderedChart(List<ManifestPart> objects) {

    static final Path CHART = ContainerSpec.JLINK.resolve("deploy/chart");
    /// The chart of the last release.
    static final Path RELEASED = ContainerSpec.JLINK.resolveSibling("tests/golden/released/chart");

    /// @param values chart values, in the syntax of helm's `--set`
    static RenderedChart render(String values, String... flags) throws IOException {
        return render(CHART, values, flags);
    }

    static RenderedChart render(Path chart, String values, String... flags) throws IOException {
        return new RenderedChart(ManifestPart.parse(
                helm("template", chart, values).succeed(List.of(flags))));
    }

    static CommandResult helm(String command, String values) throws IOException {
        return helm(command, CHART, values).run();
    }

    static ExternalCommand helm(String command, Path chart, String values) {
        // Hide the user's kubeconfig, because helm might print warnings about that file.
        return ExternalCommand.of("helm").withEnv("KUBECONFIG", "/nonexistent").with(command, chart,
                command.equals("lint") ? "--strict" : "--name-template=kvd", "--set", values);
    }

    ManifestPart object(String kind, String name) {
        return objects.stream().filter(object -> object.text("kind").equals(kind)
                && object.text("metadata.name").equals(name)).findFirst().orElseThrow();
    }

    ManifestPart statefulSet() {
        return object("StatefulSet", "kvd");
    }

    ManifestPart container() {
        return statefulSet().list("spec.template.spec.containers").getFirst();
    }

    List<ManifestPart> initContainers() {
        return statefulSet().list("spec.template.spec.initContainers");
    }
}
