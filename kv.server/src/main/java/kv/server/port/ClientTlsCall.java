package kv.server.port;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import kv.api.report.ClientTlsReport;
import kv.api.text.InitSubjects;
import kv.member.call.local.LocalCall;
import kv.member.config.ServerConfig;
import kv.transport.Listener;
import kv.transport.tls.ClientHandshakes;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.Certificates;
import kv.transport.tls.file.TlsFile;

/// Answers `/kvd/client-tls` from the handshakes of the client and metrics ports. Any thread.
public final class ClientTlsCall {

    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    /// Includes the clients of these listeners in the report.
    public void watch(List<Listener> more) {
        listeners.addAll(more);
    }

    /// Creates the call. Only root may make it, because the report names users and addresses.
    public LocalCall create(ServerConfig config) {
        boolean fromInit = config.security().client().server().certificate()
                .filter(ClientTlsCall::isFromInit).isPresent();
        // The user is empty exactly while authentication is off.
        return LocalCall.forRoot(
                "client-tls", (request, user) -> report(fromInit && user.isEmpty()));
    }

    private static boolean isFromInit(TlsFile certificate) {
        try {
            return Files.isRegularFile(certificate.path()) && InitSubjects.isMember(
                    Certificates.read(certificate).getFirst().getSubjectX500Principal().getName());
        } catch (BadTlsFile unusable) {
            return false; // a port that needs the file reports the fault
        }
    }

    private ClientTlsReport report(boolean initWithoutAuth) {
        List<ClientTlsReport.Use> uses = new ArrayList<>();
        List<ClientTlsReport.Failures> failures = new ArrayList<>();
        for (Listener listener : listeners) {
            for (ClientHandshakes.Use use : listener.handshakes().uses()) {
                uses.add(new ClientTlsReport.Use(use.name(), use.address(),
                        use.expiry().toEpochMilli(), use.renewalDue(),
                        use.firstHandshake().toEpochMilli(), use.lastHandshake().toEpochMilli(),
                        use.connections()));
            }
            for (ClientHandshakes.Failures series : listener.handshakes().lastingFailures()) {
                failures.add(new ClientTlsReport.Failures(
                        series.address(), series.reason(), series.count()));
            }
        }
        return new ClientTlsReport(initWithoutAuth, uses, failures);
    }
}
