package kv.junit;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import kv.junit.bridge.ServerHandle.User;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A cluster in the JVM of a test, on free loopback ports.
///
/// ```java
/// @RegisterExtension
/// static final KvdCluster CLUSTER = KvdCluster.of(3);
/// ```
///
/// In a static field, one cluster runs for all tests of the class; in an instance field, each test
/// gets an empty cluster. A test that fails shows the members' logs. To manage the cluster without
/// JUnit, call [#start()] and [#close()]. Any thread.
public final class KvdCluster implements AutoCloseable,
        BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

    private final KvdClusterSettings settings;
    private volatile Optional<RunningCluster> running = Optional.empty();
    /// The JUnit ids of the classes and tests that use the cluster now; they may run in parallel.
    /// Empty if the test has started the cluster itself.
    private final Set<String> activeContextIds = new HashSet<>();

    private KvdCluster(KvdClusterSettings settings) {
        this.settings = settings;
    }

    /// A cluster without TLS and users.
    public static KvdCluster of(int members) {
        return builder().members(members).build();
    }

    /// Creates a builder for one member without TLS and users.
    public static Builder builder() {
        return new Builder();
    }

    /// Starts an empty cluster, and waits until all members serve clients.
    ///
    /// @return this cluster
    /// @throws IllegalStateException if the cluster is already running
    public synchronized KvdCluster start() {
        if (running.isPresent()) {
            throw new IllegalStateException("the cluster runs already");
        }
        running = Optional.of(RunningCluster.start(settings));
        return this;
    }

    /// The addresses of all members for clients, including stopped ones.
    public List<URI> clientUrls() {
        return members().stream().map(KvdMember::clientUrl).toList();
    }

    /// All members, including stopped ones.
    public List<KvdMember> members() {
        return running().members();
    }

    /// Returns the leader among the members that are running and not isolated. Waits for an
    /// election if necessary.
    ///
    /// @throws IllegalStateException if the connected members are not a majority, or elect no
    ///     leader in 30 seconds
    public KvdMember leader() {
        return running().leader();
    }

    /// Creates addresses for one client, which the test can then cut off or stall. The link is
    /// closed with the cluster.
    public ClientLink newLink() {
        return running().newLink();
    }

    /// Ends a lease now and deletes its keys, as its expiry would.
    ///
    /// @throws IllegalArgumentException if the lease does not exist
    public void endLease(long leaseId) {
        running().endLease(leaseId);
    }

    /// The PEM file with the self-signed certificate of the members, which clients must trust. Its
    /// key is `key.pem` beside it.
    ///
    /// @throws IllegalStateException without [Builder#tls()]
    public Path certificate() {
        return running().certificate();
    }

    /// A TLS context for clients that trusts [#certificate()].
    public SSLContext sslContext() {
        try (InputStream in = Files.newInputStream(certificate())) {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            trusted.setCertificateEntry("kvd",
                    CertificateFactory.getInstance("X.509").generateCertificate(in));
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot load " + certificate(), e);
        }
    }

    private RunningCluster running() {
        return running.orElseThrow(() -> new IllegalStateException("the cluster does not run: "
                + "put it into a field with @RegisterExtension, or call start()"));
    }

    /// Stops the members and deletes their data. Does nothing if the cluster does not run.
    @Override
    public synchronized void close() {
        Optional<RunningCluster> closing = running;
        running = Optional.empty();
        activeContextIds.clear();
        closing.ifPresent(RunningCluster::close);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        acquire(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        acquire(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        release(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        release(context);
    }

    private synchronized void acquire(ExtensionContext context) {
        if (running.isEmpty()) {
            start();
        } else if (activeContextIds.isEmpty()) {
            return;
        }
        activeContextIds.add(context.getUniqueId());
    }

    private synchronized void release(ExtensionContext context) {
        running.ifPresent(cluster -> context.getExecutionException()
                .ifPresent(failure -> LogReport.attach(failure, cluster.members())));
        if (activeContextIds.remove(context.getUniqueId()) && activeContextIds.isEmpty()) {
            close();
        }
    }

    /// Collects the settings of a cluster. Used by one thread.
    public static final class Builder {

        private final List<User> users = new ArrayList<>();
        private final List<String> arguments = new ArrayList<>();
        private final List<String> pluginClasses = new ArrayList<>();
        private int memberCount = 1;
        private boolean tls;
        private Optional<String> rootPassword = Optional.empty();

        private Builder() {
        }

        /// Sets the number of members, usually 1 or 3.
        public Builder members(int count) {
            if (count < 1) {
                throw new IllegalArgumentException("a cluster needs a member, but has " + count);
            }
            memberCount = count;
            return this;
        }

        /// Serves clients over TLS, see [KvdCluster#certificate()].
        public Builder tls() {
            tls = true;
            return this;
        }

        /// Turns authentication on, and sets the password of the user `root`.
        public Builder rootPassword(String password) {
            rootPassword = Optional.of(password);
            return this;
        }

        /// Turns authentication on, and adds a user with a role of the same name. The password of
        /// `root` is `root`, unless it is set.
        ///
        /// @param prefix of the keys that the user may read and write; empty for all keys
        public Builder user(String name, String password, String prefix) {
            users.add(new User(name, password, prefix));
            return rootPassword(rootPassword.orElse("root"));
        }

        /// Sets a flag of `kvd` for all members, such as `max-txn-ops`.
        ///
        /// @param name without the leading dashes
        public Builder flag(String name, Object value) {
            arguments.add("--" + name + "=" + value);
            return this;
        }

        /// Stores data in RocksDB and not on the heap.
        public Builder rocksDb() {
            return flag("storage-engine", "rocksdb");
        }

        /// Adds a plugin from the test's class path. The members load a separate copy of its
        /// classes.
        ///
        /// @param classNames one class from each jar or folder of the plugin and its libraries
        public Builder plugin(String... classNames) {
            pluginClasses.addAll(List.of(classNames));
            return this;
        }

        /// Creates the cluster, without starting it.
        public KvdCluster build() {
            return new KvdCluster(new KvdClusterSettings(memberCount, tls, rootPassword,
                    List.copyOf(users), List.copyOf(arguments), List.copyOf(pluginClasses)));
        }
    }
}
