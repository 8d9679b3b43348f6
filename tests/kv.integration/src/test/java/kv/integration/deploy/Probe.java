package kv.integration.deploy;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.util.concurrent.TimeUnit;

/// An HTTP probe of one run of a container, with the period, time limit and threshold of its
/// manifest. Used by one thread.
final class Probe {

    private final Manifest settings;
    private final URL url;
    private long due = System.nanoTime();
    private int failures;
    private boolean passedOnce;

    /// @param kind the probe's key in the container's manifest, such as `livenessProbe`
    Probe(Manifest container, String kind, String address) throws IOException {
        settings = container.at(kind);
        String port = container.named("ports", settings.text("httpGet.port")).text("containerPort");
        url = URI.create("http://" + address + ":" + port + settings.text("httpGet.path")).toURL();
    }

    void runIfDue() {
        if (System.nanoTime() - due >= 0) {
            due = System.nanoTime() + TimeUnit.SECONDS.toNanos(settings.number("periodSeconds"));
            boolean passed = Node.passes(url, settings.number("timeoutSeconds") * 1_000);
            failures = passed ? 0 : failures + 1;
            passedOnce |= passed;
        }
    }

    boolean passes() {
        return passedOnce && !failed();
    }

    boolean failed() {
        return failures >= settings.number("failureThreshold");
    }
}
