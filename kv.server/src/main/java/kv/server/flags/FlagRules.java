package kv.server.flags;

import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kv.api.spi.console.ConsoleOptions;
import kv.member.config.RefusedStart;
import kv.net.Url;
import kv.server.flags.table.FeatureGates;
import kv.server.flags.text.BadValue;
import kv.server.flags.text.UrlText;

/// Checks rules that involve several flags, with etcd's messages, and rejects unsupported values.
final class FlagRules {

    private static final long MAX_ELECTION_MS = 50_000;
    private static final long RATIO = 5;
    private static final long MILLION = 1_000_000;

    private final FlagValues values;

    FlagRules(FlagValues values) {
        this.values = values;
    }

    /// Runs all checks, in etcd's order.
    ///
    /// @throws RefusedStart for the first violated rule
    void check() {
        checkLog();
        checkAddresses();
        checkDiscovery();
        checkV2();
        checkTiming();
        checkCompaction();
        checkTracing();
        checkServed();
        checkConsole();
        checkSeparateHttp();
    }

    private void checkLog() {
        String logger = values.text("logger");
        if (logger.equals("capnslog")) {
            throw refused("--logger=capnslog is removed in v3.5");
        }
        if (!logger.equals("zap")) {
            throw refused("unknown logger option \"" + logger + "\"");
        }
        String format = values.text("log-format");
        if (!Set.of("", "json", "console").contains(format)) {
            throw refused("unknown log format: " + format + ", supported values json, console");
        }
        List<String> outputs = values.words("log-outputs");
        if (outputs.contains("default") && outputs.size() > 1) {
            throw refused("multi logoutput for \"default\" is not supported yet");
        }
        if (outputs.contains("systemd/journal") && outputs.size() > 1) {
            throw refused("running with systemd/journal but other '--log-outputs' values ([\""
                    + String.join("\" \"", outputs) + "\"]) are configured with 'default';"
                    + " override 'default' value with something else");
        }
        if (outputs.contains("")) {
            throw refused("open sink \"\": open : no such file or directory");
        }
    }

    private void checkAddresses() {
        checkBindable("listen-peer-urls");
        checkBindable("listen-client-urls");
        checkBindable("listen-client-http-urls");
        checkBindable("listen-metrics-urls");
        checkBindable("listen-admin-urls");
        for (URI url : values.urls("initial-advertise-peer-urls")) {
            if (hostMissing(url)) {
                throw refused("--initial-advertise-peer-urls \"" + url + "\" must be \"host:port\" "
                        + "(unexpected empty host (" + url + "))");
            }
        }
        for (URI url : values.urls("advertise-client-urls")) {
            if (hostMissing(url)) {
                throw refused("--advertise-client-urls \"" + url + "\" must be in the format "
                        + "\"host:port\", \"unix:/path/to/socket\" or \"unixs:/path/to/socket\" "
                        + "(unexpected empty host (" + url + "))");
            }
        }
        if (!values.fromFile() && values.given("listen-client-urls")
                && !values.given("advertise-client-urls") && !mayBecomeProxy()) {
            throw RefusedStart.because("advertise client URLs are not set",
                    "--advertise-client-urls is required when --listen-client-urls is set "
                            + "explicitly")
                    .advise("add --advertise-client-urls with the addresses that clients use, such "
                            + "as --advertise-client-urls=" + values.text("listen-client-urls"));
        }
    }

    /// Whether this process may become a proxy instead of a member. A proxy needs no advertised
    /// URLs.
    private boolean mayBecomeProxy() {
        return !values.text("proxy").equals("off")
                || values.text("discovery-fallback").equals("proxy")
                && (values.fromFile() || !values.text("discovery").isEmpty());
    }

    private void checkSeparateHttp() {
        for (URI url : values.urls("listen-client-http-urls")) {
            if (values.urls("listen-client-urls").contains(url)) {
                throw RefusedStart.because("discovery failed", "cannot bind both "
                        + "--listen-client-urls and --listen-client-http-urls on the same url "
                        + url);
            }
        }
    }

    private void checkBindable(String name) {
        for (URI url : values.urls(name)) {
            if (!UrlText.bindable(url)) {
                throw refused("expected IP in URL for binding (" + url + ")");
            }
        }
    }

    private static boolean hostMissing(URI url) {
        return Url.of(url).isTcp() && Url.of(url).host().isEmpty();
    }

    private void checkV2() {
        if (!values.text("experimental-enable-v2v3").isEmpty()) {
            throw refused("--experimental-enable-v2v3 is not supported: kvd does not serve the keys"
                    + " under that prefix through the v2 API")
                    .advise("omit the flag; the keys remain readable through the v3 API");
        }
    }

    private void checkDiscovery() {
        boolean web = !values.text("discovery").isEmpty();
        boolean token = !values.text("discovery-token").isEmpty();
        boolean endpoints = values.given("discovery-endpoints");
        boolean srv = !values.text("discovery-srv").isEmpty();
        if (Stream.of(namesMembers(), endpoints, srv, web).filter(source -> source).count() > 1) {
            throw refused("multiple discovery or bootstrap flags are set. Choose one of "
                    + "\"initial-cluster\", \"discovery-endpoints\" or \"discovery-srv\"");
        }
        if (token != endpoints) {
            throw refused("both --discovery-token and --discovery-endpoints must be set");
        }
        if (endpoints && values.words("discovery-endpoints").stream().anyMatch(String::isBlank)) {
            throw refused("--discovery-endpoints must not contain empty endpoints");
        }
    }

    /// Whether `--initial-cluster` is set. In a configuration file, the flag's default value counts
    /// as not set.
    private boolean namesMembers() {
        return values.given("initial-cluster") && !values.text("initial-cluster").isEmpty()
                && !(values.fromFile() && values.standard("initial-cluster"));
    }

    private void checkTiming() {
        long heartbeatMs = values.number("heartbeat-interval");
        long electionMs = values.number("election-timeout");
        if (heartbeatMs == 0) {
            throw refused("--heartbeat-interval must be >0 (set to 0ms)");
        }
        if (electionMs == 0) {
            throw refused("--election-timeout must be >0 (set to 0ms)");
        }
        if (electionMs / RATIO < heartbeatMs) {
            throw refused("--election-timeout[" + electionMs + "ms] should be at least as 5 times "
                    + "as --heartbeat-interval[" + heartbeatMs + "ms]");
        }
        if (electionMs > MAX_ELECTION_MS) {
            throw refused("--election-timeout[" + electionMs + "ms] is too long, and should be set "
                    + "less than 50000ms");
        }
    }

    private void checkTracing() {
        long perMillion = values.number("distributed-tracing-sampling-rate");
        if (values.flag("enable-distributed-tracing") && (perMillion < 0 || perMillion > MILLION)) {
            throw refused("distributed tracing configurition is not valid: (tracing sampling rate"
                    + " must be " + (perMillion < 0 ? "positive)" : "less than 1000000)"));
        }
    }

    private void checkCompaction() {
        String mode = values.text("auto-compaction-mode");
        if (mode.isEmpty()) {
            throw refused("undefined auto-compaction-mode");
        }
        if (!Set.of("periodic", "revision", "space").contains(mode)) {
            throw refused("unknown auto-compaction-mode \"" + mode + "\"");
        }
        if (values.durationNs("compact-hash-check-time") <= 0) {
            throw refused("--compact-hash-check-time must be >0 (set to "
                    + values.text("compact-hash-check-time") + ")");
        }
        if (values.durationNs("verify-files-interval") < 0) {
            throw refused("--verify-files-interval must not be negative");
        }
        if (values.durationNs("corrupt-check-time") < 0) {
            // etcd panics with this message, and with the same exit code.
            throw new BadCommandLine("non-positive interval for NewTicker");
        }
        checkGates();
    }

    private void checkGates() {
        if (values.gates().get(FeatureGates.LEASE_CHECKPOINT_PERSIST)
                && !values.gates().get(FeatureGates.LEASE_CHECKPOINT)) {
            throw refused("enabling feature gate LeaseCheckpointPersist requires enabling feature "
                    + "gate LeaseCheckpoint");
        }
    }

    /// Rejects URLs that kvd cannot serve, instead of ignoring them silently.
    private void checkServed() {
        for (URI url : values.urls("listen-admin-urls")) {
            if (!Url.of(url).isTcp()) {
                throw refused("--listen-admin-urls: " + url.getScheme()
                        + ":// is not supported yet (" + url + ")").advise("use an http:// URL");
            }
        }
    }

    private void checkConsole() {
        for (URI url : values.urls("listen-admin-urls")) {
            if (url.getScheme().equals("http") && !Url.of(url).isLoopback()) {
                throw refused("--listen-admin-urls: without TLS, only loopback addresses are "
                        + "allowed (" + url + ")")
                        .advise("use https:// with a certificate (--admin-cert-file, "
                                + "--admin-key-file), or http://127.0.0.1:PORT and an SSH tunnel "
                                + "from other machines");
            }
            if (url.getScheme().equals("https") && !values.flag("auto-tls")
                    && values.text("cert-file").isEmpty()
                    && values.text("admin-cert-file").isEmpty()) {
                throw refused("--listen-admin-urls: " + url + " needs a certificate")
                        .advise("set --admin-cert-file and --admin-key-file, or --cert-file and "
                                + "--key-file");
            }
        }
        String[] environment = values.text("admin-environment").split(":", 2);
        if (environment.length == 2 && !ConsoleOptions.COLORS.contains(environment[1])) {
            throw refused("--admin-environment: unknown colour " + environment[1])
                    .advise("use one of " + String.join(", ", ConsoleOptions.COLORS));
        }
    }

    private static RefusedStart refused(String reason) {
        return RefusedStart.because(BadValue.REFUSAL, reason);
    }
}
