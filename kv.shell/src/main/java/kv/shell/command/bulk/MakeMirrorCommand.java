package kv.shell.command.bulk;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.spi.client.ClientTls;
import kv.shell.command.access.Invocation;
import kv.shell.session.Connection;
import kv.shell.session.Login;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `make-mirror DESTINATION`, which copies keys and their changes to another cluster.
@Command(name = "make-mirror", description = {
    "Copies keys to another cluster, and their changes until Ctrl-C.",
    "Prints every 30 seconds how many keys it has written."})
public final class MakeMirrorCommand implements Callable<Integer> {

    private final Invocation kvsh;

    @Parameters(arity = "0..*", paramLabel = "DESTINATION")
    private List<String> arguments = List.of();

    @Option(names = "--prefix", paramLabel = "PREFIX", defaultValue = "",
            description = "copy only keys with this prefix")
    private String prefix = "";

    @Option(names = "--rev", paramLabel = "REVISION",
            description = "copy only changes from this revision on")
    private long revision;

    @Option(names = "--max-txn-ops", paramLabel = "COUNT", defaultValue = "128",
            description = "changes per transaction (default: ${DEFAULT-VALUE})")
    private int maxOperations;

    @Option(names = "--dest-prefix", paramLabel = "PREFIX", defaultValue = "",
            description = "replaces --prefix in the other cluster")
    private String destinationPrefix = "";

    @Option(names = "--no-dest-prefix", description = "remove --prefix from the copied keys")
    private boolean withoutPrefix;

    @Mixin
    private DestinationOptions destination;

    /// @param kvsh the shared flags, connection and streams
    public MakeMirrorCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        if (arguments == null || arguments.size() != 1) {
            throw Invocation.badArguments("make-mirror takes one destination argument");
        }
        if (withoutPrefix && !destinationPrefix.isEmpty()) {
            throw Invocation.badArguments("`--dest-prefix` and `--no-dest-prefix` cannot be set at"
                    + " the same time, choose one");
        }
        if (maxOperations < 1) {
            throw Invocation.badArguments("--max-txn-ops must be at least 1");
        }
        Optional<Login> user = destination.login(kvsh);
        Connection source = kvsh.connection();
        try (Connection copy = source.to(
                destination.url(arguments.getFirst()), destination.certificates(), user)) {
            Mirror.Keys keys = new Mirror.Keys(prefix, withoutPrefix ? ""
                    : destinationPrefix.isEmpty() ? prefix : destinationPrefix);
            new Mirror(source, copy, keys, maxOperations, count -> {
                kvsh.out().println(count);
                kvsh.out().flush();
            }, warning -> kvsh.err().println("Warning: " + warning)).run(revision);
        }
        return 0;
    }

    /// The flags for the connection to the other cluster.
    public static final class DestinationOptions {

        @Option(names = "--dest-cacert", paramLabel = "FILE",
                description = "CA certificates to verify the other cluster")
        private Path authorities;

        @Option(names = "--dest-cert", paramLabel = "FILE", description = "client certificate")
        private Path certificate;

        @Option(names = "--dest-key", paramLabel = "FILE", description = "key of the certificate")
        private Path key;

        @Option(names = "--dest-insecure-transport", arity = "0..1", defaultValue = "true",
                fallbackValue = "true", description = "no TLS unless a file is named or the URL"
                        + " begins with https (default: ${DEFAULT-VALUE})")
        private boolean plain;

        @Option(names = "--dest-user", paramLabel = "NAME[:PASSWORD]",
                description = "user name; prompts for the password if it is missing")
        private String name;

        @Option(names = "--dest-password", paramLabel = "PASSWORD",
                description = "password of that user; then the name may contain a colon")
        private String password;

        /// Returns the URL of an address as typed.
        public String url(String address) {
            return plain || address.contains("://") ? address : "https://" + address;
        }

        /// The files for TLS.
        public ClientTls certificates() {
            return new ClientTls(Optional.ofNullable(certificate), Optional.ofNullable(key),
                    Optional.ofNullable(authorities), false);
        }

        /// Returns the user of the other cluster, and asks for the password if it is missing.
        public Optional<Login> login(Invocation kvsh) {
            return Login.of(name, password,
                    () -> kvsh.secret("Destination Password: ").orElse(""));
        }
    }
}
