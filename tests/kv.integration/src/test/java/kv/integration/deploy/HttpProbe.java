package kv.integration.deploy;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.util.concurrent.TimeUnit;

/// An HTTP probe of one run of a container, with the period, time limit and threshold of its
/// manifest. Used by one thread.
final class HttpProbe {

    private final ManifestPart settings;
    private final URL url;
    private long dueNs = System.nanoTime();
    private int consecutiveFailures;
    private boolean passedOnce;

    /// @param kind the probe's key in the container's manifest, such as `livenessProbe`
    HttpProbe(ManifestPart container, String kind, String address) throws IOException {
        settings = container.at(kind);
        String port = container.named("ports", settings.text("httpGet.port")).text("containerPort");
        url = URI.create("http://" + address + ":" + port + settings.text("httpGet.path")).toURL();
    }

    void runIfDue() {
        if (System.nanoTime() - dueNs >= 0) {
            dueNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(settings.number("periodSeconds"));
            boolean passed =
                    ContainerHost.probeSucceeds(url, settings.number("timeoutSeconds") * 1_000);
            consecutiveFailures = passed ? 0 : consecutiveFailures + 1;
            passedOnce |= passed;
        }
    }

    boolean isPassing() {
        return passedOnce && !hasFailed();
    }

    boolean hasFailed() {
        return consecutiveFailures >= settings.number("failureThreshold");
    }
}
