package kv.daemon.backup;

import java.nio.file.Path;
import java.util.Optional;
import kv.api.spi.client.ClientTls;
import picocli.CommandLine.Option;

/// etcdctl's flags for TLS.
final class TlsOptions {

    @Option(names = "--cacert", paramLabel = "FILE",
            description = "trusted certificate authorities")
    private Path authorities;

    @Option(names = "--cert", paramLabel = "FILE", description = "client certificate")
    private Path certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "key of the client certificate")
    private Path key;

    @Option(names = "--insecure-skip-tls-verify",
            description = "do not verify the member's certificate")
    private boolean trustsAnybody;

    ClientTls settings() {
        return new ClientTls(Optional.ofNullable(certificate), Optional.ofNullable(key),
                Optional.ofNullable(authorities), trustsAnybody);
    }
}
