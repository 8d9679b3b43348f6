package kv.admin;

import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.api.spi.client.ClientTls;
import kv.api.spi.console.ConsoleOptions;
import kv.api.spi.console.OwnMember;
import kv.api.spi.program.ProgramFlag;
import kv.api.spi.program.ProgramFlag.Kind;
import kv.api.spi.program.ProgramFlags;
import kv.api.spi.program.ProgramHost;
import kv.api.spi.program.ProgramLog;
import kv.api.spi.program.ProgramPort;
import kv.api.spi.program.ProgramProvider;
import kv.api.spi.program.ProgramRefusal;
import kv.client.members.MemberMetrics;
import kv.net.Url;

/// The program `kvd console start`: the console for any cluster of kvd or etcd. Stateless.
public final class ConsoleProgram implements ProgramProvider {

    private static final List<ProgramFlag> FLAGS = List.of(
            new ProgramFlag("endpoints", Kind.WORDS, "127.0.0.1:2379",
                    "comma separated endpoints of the cluster"),
            new ProgramFlag("cacert", Kind.TEXT, "", "CAs that verify the members"),
            new ProgramFlag("cert", Kind.TEXT, "", "client certificate for the cluster"),
            new ProgramFlag("key", Kind.TEXT, "", "private key of --cert"),
            new ProgramFlag("allow-guests", Kind.SWITCH, "false",
                    "let everybody on this machine use --cert while the cluster has no users"),
            new ProgramFlag("listen-url", Kind.TEXT, "http://127.0.0.1:2390",
                    "address of the console; other than loopback only with https and users"),
            new ProgramFlag("cert-file", Kind.TEXT, "", "certificate of the console, for https"),
            new ProgramFlag("key-file", Kind.TEXT, "", "private key of --cert-file"),
            new ProgramFlag("trusted-ca-file", Kind.TEXT, "",
                    "CAs of the certificates that browsers must present"),
            new ProgramFlag("environment", Kind.TEXT, "",
                    "name and colour on every page, such as production:red"),
            new ProgramFlag("read-only", Kind.SWITCH, "false", "refuse all changes"),
            new ProgramFlag("masked-keys", Kind.WORDS, "*/secrets/*",
                    "keys whose values are shown only after a click, which is logged"));

    @Override
    public String name() {
        return "console";
    }

    @Override
    public String summary() {
        return "start the browser console for a cluster of kvd or etcd";
    }

    @Override
    public List<ProgramFlag> flags() {
        return FLAGS;
    }

    @Override
    public void start(ProgramFlags flags, ProgramHost host) {
        URI url = url(flags.text("listen-url"));
        List<String> endpoints = flags.words("endpoints");
        if (endpoints.isEmpty()) {
            throw new ProgramRefusal("--endpoints is empty: name at least one member");
        }
        Optional<Supplier<SSLEngine>> tls = "https".equals(url.getScheme())
                ? Optional.of(host.engines(url, certificates(flags))) : Optional.empty();
        if (tls.isEmpty() && file(flags, "trusted-ca-file").isPresent()) {
            throw new ProgramRefusal("cannot enforce --trusted-ca-file without TLS; use https in"
                    + " --listen-url, or remove --trusted-ca-file");
        }
        ClientSession session = host.add(host.connect(ClientOptions.to(endpoints).with(
                new ClientTls(file(flags, "cert"), file(flags, "key"), file(flags, "cacert"),
                        false))));
        boolean guests = file(flags, "cert").isEmpty() || flags.isOn("allow-guests")
                || file(flags, "trusted-ca-file").isPresent();
        var options = new ConsoleOptions(url, session, () -> metrics(session, endpoints), guests,
                tls, environment(flags.text("environment")), flags.isOn("read-only"),
                flags.words("masked-keys"), OwnMember.UNKNOWN);
        ProgramLog log = host.log(ConsoleProgram.class);
        try {
            URI address = host.add(AdminConsole.start(options)).address();
            log.info("started the console", "url", address, "endpoints", endpoints);
        } catch (UncheckedIOException e) {
            throw new ProgramRefusal(e.getCause().getMessage());
        }
        if (!guests) {
            log.info("users must log in; if authentication is disabled, set --allow-guests");
        }
    }

    private static URI url(String text) {
        try {
            return Url.parse(text).toUri();
        } catch (IllegalArgumentException e) {
            throw new ProgramRefusal(
                    "--listen-url: " + text + " is not a URL such as http://127.0.0.1:2390");
        }
    }

    private static ProgramPort.Tls certificates(ProgramFlags flags) {
        if (file(flags, "cert-file").isEmpty() || file(flags, "key-file").isEmpty()) {
            throw new ProgramRefusal("--listen-url: https needs --cert-file and --key-file");
        }
        return new ProgramPort.Tls(file(flags, "cert-file"), file(flags, "key-file"),
                file(flags, "trusted-ca-file"), Optional.empty(), Optional.empty(), 0, List.of(),
                "", "");
    }

    private static Optional<Path> file(ProgramFlags flags, String name) {
        return Optional.of(flags.text(name)).filter(text -> !text.isEmpty()).map(Path::of);
    }

    private static String environment(String text) {
        String[] parts = text.split(":", 2);
        if (parts.length == 2 && !ConsoleOptions.COLORS.contains(parts[1])) {
            throw new ProgramRefusal("--environment: unknown colour " + parts[1] + "; use one of "
                    + String.join(", ", ConsoleOptions.COLORS));
        }
        return text;
    }

    /// The metrics of the first endpoint that responds; empty if none does.
    private static String metrics(ClientSession session, List<String> endpoints) {
        return endpoints.stream().map(endpoint -> new MemberMetrics(session).text(endpoint).join())
                .filter(text -> !text.isEmpty()).findFirst().orElse("");
    }
}
