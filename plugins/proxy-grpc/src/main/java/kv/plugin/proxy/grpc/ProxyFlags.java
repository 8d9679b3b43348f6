package kv.plugin.proxy.grpc;

import static kv.api.spi.program.ProgramFlag.Kind.COUNT;
import static kv.api.spi.program.ProgramFlag.Kind.DURATION;
import static kv.api.spi.program.ProgramFlag.Kind.NUMBER;
import static kv.api.spi.program.ProgramFlag.Kind.SWITCH;
import static kv.api.spi.program.ProgramFlag.Kind.TEXT;
import static kv.api.spi.program.ProgramFlag.Kind.WORDS;

import java.util.List;
import kv.api.spi.program.ProgramFlag;
import kv.api.spi.program.ProgramFlags;
import kv.api.spi.program.ProgramRefusal;

/// Defines the flags of `kvd grpc-proxy start`, which are the same as in etcd, and checks their
/// values. Stateless.
final class ProxyFlags {

    static final List<ProgramFlag> ALL = List.of(
            new ProgramFlag("listen-addr", TEXT, "127.0.0.1:23790", "listen address"),
            new ProgramFlag("endpoints", WORDS, "127.0.0.1:2379",
                    "comma separated endpoints of the cluster"),
            new ProgramFlag("endpoints-auto-sync-interval", DURATION, "0s",
                    "time between updates of the endpoints from the member list; 0s for none"),
            new ProgramFlag("discovery-srv", TEXT, "",
                    "DNS domain with the SRV records of the cluster"),
            new ProgramFlag("discovery-srv-name", TEXT, "", "suffix of the service name in DNS"),
            new ProgramFlag("insecure-discovery", SWITCH, "false",
                    "use discovered endpoints without TLS, and without a check"),
            new ProgramFlag("dial-keepalive-time", DURATION, "0s",
                    "idle time after which a member gets a ping; 0s for none"),
            new ProgramFlag("dial-keepalive-timeout", DURATION, "20s",
                    "time to wait for its response"),
            new ProgramFlag("metrics-addr", TEXT, "",
                    "additional URL for the pages about health and metrics"),
            new ProgramFlag("advertise-client-url", TEXT, "127.0.0.1:23790",
                    "address that clients see in the member list; empty for the real members"),
            new ProgramFlag("resolver-prefix", TEXT, "",
                    "prefix of the keys in which all proxies are registered"),
            new ProgramFlag("resolver-ttl", NUMBER, "0",
                    "seconds after which the registration of a failed proxy ends"),
            new ProgramFlag("namespace", TEXT, "", "prefix of all keys of the clients"),
            new ProgramFlag("data-dir", TEXT, "default.proxy",
                    "directory for the certificate of --auto-tls"),
            new ProgramFlag("max-send-bytes", NUMBER, "1572864",
                    "size of a client's largest request"),
            new ProgramFlag("max-recv-bytes", NUMBER, "2147483647",
                    "size of a member's largest response"),
            new ProgramFlag("max-concurrent-streams", COUNT, "4294967295",
                    "concurrent streams of each client"),
            new ProgramFlag("grpc-keepalive-min-time", DURATION, "5s",
                    "minimum time between a client's pings"),
            new ProgramFlag("grpc-keepalive-interval", DURATION, "2h0m0s",
                    "idle time after which a client gets a ping; 0s for none"),
            new ProgramFlag("grpc-keepalive-timeout", DURATION, "20s",
                    "time to wait for its response"),
            new ProgramFlag("cert", TEXT, "", "certificate for the members"),
            new ProgramFlag("key", TEXT, "", "key of that certificate"),
            new ProgramFlag("cacert", TEXT, "", "CAs of the members' certificates"),
            new ProgramFlag("insecure-skip-tls-verify", SWITCH, "false",
                    "do not verify the members' certificates"),
            new ProgramFlag("cert-file", TEXT, "", "certificate for clients"),
            new ProgramFlag("key-file", TEXT, "", "key of that certificate"),
            new ProgramFlag("trusted-ca-file", TEXT, "",
                    "CAs of the clients' certificates, which are then required"),
            new ProgramFlag("client-crl-file", TEXT, "", "revoked certificates of clients"),
            new ProgramFlag("auto-tls", SWITCH, "false",
                    "use TLS with a generated certificate"),
            new ProgramFlag("self-signed-cert-validity", COUNT, "1",
                    "validity of the generated certificate in years"),
            new ProgramFlag("listen-cipher-suites", WORDS, "",
                    "cipher suites for clients with TLS 1.2"),
            new ProgramFlag("tls-min-version", TEXT, "TLS1.2", "TLS1.2 or TLS1.3"),
            new ProgramFlag("tls-max-version", TEXT, "", "TLS1.2 or TLS1.3; empty for the newest"),
            new ProgramFlag("cors", WORDS, "",
                    "origins of web pages that may send requests; * for all"),
            new ProgramFlag("host-whitelist", WORDS, "",
                    "further host names for HTTP requests without TLS; * for all"),
            new ProgramFlag("permit-without-stream", SWITCH, "false", "no effect"),
            new ProgramFlag("enable-pprof", SWITCH, "false", "no effect"),
            new ProgramFlag("debug", SWITCH, "false", "no effect"),
            new ProgramFlag("experimental-enable-grpc-logging", SWITCH, "false", "no effect"),
            new ProgramFlag("experimental-serializable-ordering", SWITCH, "false",
                    "not supported"),
            new ProgramFlag("experimental-leasing-prefix", TEXT, "", "not supported"));

    private static final List<String> WITHOUT_EFFECT = List.of("permit-without-stream",
            "enable-pprof", "debug", "experimental-enable-grpc-logging");

    private ProxyFlags() {
    }

    /// Rejects values that contradict each other, in the same order and with the same texts as
    /// etcd.
    static void check(ProgramFlags flags) {
        String prefix = flags.text("resolver-prefix");
        long seconds = flags.number("resolver-ttl");
        if (!prefix.isEmpty() && seconds < 1) {
            throw new ProgramRefusal("invalid resolver-ttl " + seconds);
        }
        if (prefix.isEmpty() && seconds > 0) {
            throw new ProgramRefusal("invalid resolver-prefix \"\"");
        }
        if (!prefix.isEmpty() && flags.text("advertise-client-url").isEmpty()) {
            throw new ProgramRefusal("invalid advertise-client-url \"\"");
        }
        if (flags.isOn("auto-tls") && flags.number("self-signed-cert-validity") == 0) {
            throw new ProgramRefusal(
                    "selfSignedCertValidity is invalid,it should be greater than 0");
        }
        if (!flags.text("client-crl-file").isEmpty() && flags.text("trusted-ca-file").isEmpty()) {
            throw new ProgramRefusal("cannot enforce --client-crl-file without --trusted-ca-file;"
                    + " name your CA there, or remove --client-crl-file");
        }
        if (flags.isOn("experimental-serializable-ordering")
                || !flags.text("experimental-leasing-prefix").isEmpty()) {
            throw new ProgramRefusal("--experimental-serializable-ordering and"
                    + " --experimental-leasing-prefix are not supported; omit them");
        }
    }

    /// Names of the flags that are set but have no effect in kvd.
    static List<String> ignored(ProgramFlags flags) {
        return WITHOUT_EFFECT.stream().filter(flags::isOn).toList();
    }
}
