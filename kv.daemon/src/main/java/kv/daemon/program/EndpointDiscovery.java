package kv.daemon.program;

import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.spi.program.ProgramHost.Discovery;
import kv.api.spi.program.ProgramRefusal;
import kv.api.spi.program.ServiceRecord;
import kv.member.log.Log;
import kv.net.HostPort;
import kv.net.dns.LookupFailure;
import kv.net.dns.Resolver;

/// Finds the client endpoints of a cluster in DNS and checks them, with etcd's log records.
/// Stateless.
final class EndpointDiscovery {

    private static final Log LOG = Log.of(EndpointDiscovery.class);
    private static final String SERVICE = "etcd-client";

    private EndpointDiscovery() {
    }

    /// Finds the endpoints that can be used; the list is empty if none has passed the check.
    ///
    /// @throws ProgramRefusal if DNS has no records for the domain, or the file with the CA
    ///     certificates cannot be read
    static List<ServiceRecord> find(Discovery discovery) {
        List<ServiceRecord> found = lookUp(discovery);
        LOG.info("discovered cluster from SRV",
                "srv-server", discovery.domain(), "endpoints", urls(found));
        if (discovery.insecure()) {
            return found;
        }
        LOG.info("validating discovered SRV endpoints",
                "srv-server", discovery.domain(), "endpoints", urls(found));
        List<String> problems = new ArrayList<>();
        List<ServiceRecord> usable = usable(found, discovery, problems);
        if (problems.isEmpty()) {
            LOG.info("using validated discovered SRV endpoints",
                    "srv-server", discovery.domain(), "endpoints", urls(usable));
        } else {
            LOG.warn("failed to validate discovered endpoints", "srv-server", discovery.domain(),
                    "endpoints", urls(usable), "error", String.join(",", problems));
        }
        return usable;
    }

    private static List<String> urls(List<ServiceRecord> records) {
        return records.stream().map(ServiceRecord::url).toList();
    }

    private static List<ServiceRecord> lookUp(Discovery discovery) {
        List<ServiceRecord> found = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (boolean secure : new boolean[] {true, false}) {
            String service = SERVICE + (secure ? "-ssl" : "")
                    + (discovery.service().isEmpty() ? "" : "-" + discovery.service());
            try {
                Resolver.SYSTEM.services(service, discovery.domain()).forEach(target ->
                        found.add(new ServiceRecord(secure, target.host(), target.port(),
                                target.priority(), target.weight())));
            } catch (LookupFailure e) {
                failures.add(e.getMessage());
            }
        }
        if (found.isEmpty()) {
            throw new ProgramRefusal("dns lookup errors: " + String.join(" and ", failures));
        }
        return found;
    }

    private static List<ServiceRecord> usable(
            List<ServiceRecord> found, Discovery discovery, List<String> problems) {
        Optional<CertificateCheck> certificates =
                discovery.authorities().map(CertificateCheck::trusting);
        List<ServiceRecord> usable = new ArrayList<>();
        for (ServiceRecord record : found) {
            if (!record.secure()) {
                problems.add("\"" + record.url() + "\" is insecure");
                continue;
            }
            try {
                if (certificates.isPresent()) {
                    certificates.get().check(record, discovery.domain());
                } else {
                    connect(record).close();
                }
                usable.add(record);
            } catch (IOException e) {
                problems.add("\"" + record.url() + "\" failed to dial (" + e.getMessage() + ")");
            }
        }
        return usable;
    }

    /// Opens a connection to an endpoint, without TLS.
    static Socket connect(ServiceRecord record) throws IOException {
        Socket socket = Resolver.SYSTEM.connect(
                new HostPort(record.host(), record.port()), CertificateCheck.TIMEOUT_MS);
        try {
            socket.setSoTimeout(CertificateCheck.TIMEOUT_MS);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
