package kv.integration.deploy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;

/// The objects that helm renders from the chart without a cluster.
record RenderedChart(List<ManifestPart> objects) {

    static final Path CHART = ContainerSpec.JLINK.resolve("deploy/chart");
    /// The charts of 0.3, of 0.4.0, of 0.5.0, of 0.6.0, of 0.7.0, of 0.8.0 and of 0.9.0.
    static final Path FIRST_CHART = released("d9b154be");
    static final Path SECOND_CHART = released("8171441c");
    static final Path THIRD_CHART = released("420b4f05");
    static final Path FOURTH_CHART = released("a5dbaf4e");
    static final Path FIFTH_CHART = released("72695def");
    static final Path SIXTH_CHART = released("be833971");
    static final Path NEWEST_CHART = released("1be23404");
    static final List<Path> RELEASED_CHARTS = List.of(FIRST_CHART, SECOND_CHART, THIRD_CHART,
            FOURTH_CHART, FIFTH_CHART, SIXTH_CHART, NEWEST_CHART);

    private static Path released(String commit) {
        return ContainerSpec.JLINK.resolveSibling("tests/golden/released/chart/" + commit);
    }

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

    private static ExternalCommand helm(String command, Path chart, String values) {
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
