package kv.server.assembly;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.process.LibraryConflict;
import kv.member.config.RefusedStart;

/// Refuses to start in a program that has chosen a Netty or a protobuf that kvd cannot use. Some
/// errors of linkage would appear only later, in a member that runs but cannot work. Stateless.
public final class LibraryCheck {

    private static final String NEEDED_NETTY = "Netty 4.2.1 or later";
    private static final String NEEDED_PROTOBUF = "protobuf-java 4";
    private static final String OLDER_NETTY = "4\\.([01]\\.|2\\.0\\.).*";
    /// The resource in which each Netty jar records its version.
    private static final String NETTY_VERSIONS = "META-INF/io.netty.versions.properties";
    /// For each Netty artifact, one class that shows from which jar the artifact is loaded. An old
    /// jar is harmless if it comes after a new jar with the same classes.
    private static final Map<String, String> NETTY_CLASSES = Map.of(
            "netty-common", "util/Version",
            "netty-buffer", "buffer/ByteBuf",
            "netty-resolver", "resolver/NameResolver",
            "netty-transport", "channel/Channel",
            "netty-transport-classes-epoll", "channel/epoll/Epoll",
            "netty-transport-native-unix-common", "channel/unix/Errors",
            "netty-handler", "handler/ssl/SslHandler",
            "netty-codec", "handler/codec/DecoderException",
            "netty-codec-http", "handler/codec/http/HttpClientCodec",
            "netty-codec-http2", "handler/codec/http2/Http2Error");

    private LibraryCheck() {
    }

    /// Checks the versions of Netty and protobuf that kvd's class loader finds.
    ///
    /// @throws RefusedStart if a library is too old
    public static void run() {
        ClassLoader loader = LibraryCheck.class.getClassLoader();
        checkNetty(loader);
        try {
            KeyValue.getDefaultInstance(); // generated classes check their library themselves
        } catch (LinkageError e) {
            URL found = loader.getResource("com/google/protobuf/MessageLite.class");
            throw refusal((found == null ? "the class path" : jarOf(found)) + " lacks "
                    + NEEDED_PROTOBUF + " (" + LibraryConflict.in(e).orElse(e) + ")");
        }
    }

    static void checkNetty(ClassLoader loader) {
        try {
            for (URL versions : Collections.list(loader.getResources(NETTY_VERSIONS))) {
                Optional<String> old = olderNettyInUse(versions, loader);
                if (old.isPresent()) {
                    throw refusal(jarOf(versions) + " has Netty " + old.get() + ", but kvd needs "
                            + NEEDED_NETTY);
                }
            }
        } catch (IOException e) {
            throw RefusedStart.because("cannot read the jars of the program", e);
        }
    }

    /// Returns the Netty version of a jar, if it is too old and its classes are used. A jar that
    /// was merged from old and new jars may have the classes of either, and is accepted.
    private static Optional<String> olderNettyInUse(URL versions, ClassLoader loader)
            throws IOException {
        var listed = new Properties();
        try (InputStream in = versions.openStream()) {
            listed.load(in);
        }
        if (!listed.getProperty("netty-codec-base.version", "4.1.").matches(OLDER_NETTY)) {
            return Optional.empty();
        }
        String root = versions.toString().replace(NETTY_VERSIONS, "");
        return NETTY_CLASSES.keySet().stream().filter(artifact -> {
            String file = "io/netty/" + NETTY_CLASSES.get(artifact) + ".class";
            return (root + file).equals(String.valueOf(loader.getResource(file)));
        }).map(artifact -> listed.getProperty(artifact + ".version", ""))
                .filter(version -> version.matches(OLDER_NETTY)).findAny();
    }

    /// The file name of the innermost jar in the URL of a resource.
    private static String jarOf(URL resource) {
        return resource.toString().replaceFirst(".*/([^/]+)!/.*", "$1");
    }

    private static RefusedStart refusal(String reason) {
        return RefusedStart.because(LibraryConflict.SUMMARY, reason)
                .advise(LibraryConflict.NEXT_STEP);
    }
}
