package kv.server.assembly;

import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.URI;
import kv.api.process.LibraryConflict;
import kv.api.process.ProcessUser;
import kv.api.process.ResourceShortage;
import kv.api.process.SystemErrors;
import kv.api.spi.storage.StorageException;
import kv.member.cluster.UnlistedMember;
import kv.member.config.RefusedStart;
import kv.member.log.Log;
import kv.net.Url;
import kv.server.plugin.jar.PluginFailure;
import kv.server.port.PortHolder;
import kv.store.file.BrokenStore;
import kv.store.file.RecoveryAdvice;
import kv.store.file.StoreRefusal;

/// Converts the exceptions that can end a start into a [RefusedStart], which has a message and
/// advice for the operator. Stateless.
final class StartFailure {

    private static final Log LOG = Log.of(StartFailure.class);
    private static final String UNEXPECTED = "failed to start";
    private static final int LAST_PORT = 65_535;

    private StartFailure() {
    }

    /// Converts an exception that has ended the start of the server.
    static RefusedStart of(Throwable failure) {
        return PluginFailure.findIn(failure).map(plugin -> ofPlugin(plugin, failure))
                .orElseGet(() -> convert(failure));
    }

    /// Returns the failure with advice that suits a data directory that still belongs to etcd.
    static RuntimeException inEtcdDirectory(RuntimeException failure) {
        RefusedStart refusal = convert(failure);
        String advice = refusal.nextStep().orElse("");
        String adapted = RecoveryAdvice.forEtcdDirectory(advice);
        return adapted.equals(advice) ? failure : refusal.advise(adapted);
    }

    /// A plugin's interface declares some exceptions. Any other is a fault of the plugin, whose
    /// author needs the stack.
    private static RefusedStart ofPlugin(PluginFailure plugin, Throwable failure) {
        RefusedStart plain = convert(failure);
        boolean conflict = plain.getMessage().equals(LibraryConflict.SUMMARY);
        if (conflict || plain.getMessage().equals(UNEXPECTED)) {
            LOG.failure("the " + plugin.getMessage() + " has failed", failure);
            return RefusedStart.because("a plugin has failed", plugin.getMessage() + ": " + failure)
                    .advise(conflict && !plugin.installed() ? plain.nextStep().orElseThrow()
                            : "check its settings, or start without it by --disable-plugin");
        }
        return !plugin.installed() ? plain : RefusedStart
                .because(plain.getMessage(), plugin.getMessage() + ": " + plain.reason())
                .advise(plain.nextStep().orElse(""));
    }

    private static RefusedStart convert(Throwable failure) {
        return switch (failure) {
            case RefusedStart refused -> refused;
            case StoreRefusal refused -> RefusedStart
                    .because("cannot start on this data directory", withoutAdvice(refused))
                    .advise(unlessShortage(refused, refused.nextStep()));
            case BrokenStore broken -> RefusedStart
                    .because("the disk failed while starting", broken).advise(broken.nextStep());
            case StorageException engine -> RefusedStart
                    .because("the storage engine cannot be opened", engine)
                    .advise(RecoveryAdvice.forFailure(engine));
            case UnlistedMember unlisted -> RefusedStart
                    .because("cannot start on this data directory", unlisted)
                    .advise(RecoveryAdvice.FOR_DAMAGE);
            case UncheckedIOException files -> RefusedStart
                    .because(files.getMessage(), String.valueOf(files.getCause()))
                    .advise(unlessShortage(files, "check that user "
                            + ProcessUser.describe() + " can read and write there"));
            default -> LibraryConflict.in(failure)
                    .map(cause -> RefusedStart.because(LibraryConflict.SUMMARY,
                            new LinkageError(cause.toString(), failure)))
                    .orElseGet(() -> RefusedStart.because(UNEXPECTED, failure))
                    .advise(RecoveryAdvice.forFailure(failure));
        };
    }

    /// Advice about a file assumes that rights are what the process lacks.
    private static String unlessShortage(Throwable failure, String advice) {
        return ResourceShortage.in(failure).filter(lack -> lack != ResourceShortage.RIGHTS)
                .map(ResourceShortage::nextStep).orElse(advice);
    }

    private static String withoutAdvice(StoreRefusal refused) {
        return refused.getMessage().replace(" Next: " + refused.nextStep(), "");
    }

    /// Creates the error for an address that cannot be bound.
    ///
    /// @param flag the flag that contains the address
    static RefusedStart listening(String flag, URI url, Exception failure) {
        boolean inUse = failure instanceof BindException
                && SystemErrors.inEnglish(String.valueOf(failure.getMessage())).contains("in use");
        int port = Url.of(url).port();
        if (port > LAST_PORT) {
            return RefusedStart.because("cannot listen on " + url,
                    "listen tcp: address " + port + ": invalid port")
                    .advise("set a port up to " + LAST_PORT + " with --" + flag);
        }
        if (!inUse || !Url.of(url).isTcp()) {
            return RefusedStart.because("cannot listen on " + url, failure)
                    .advise("set an address of this machine with --" + flag);
        }
        String holder = PortHolder.of(Url.of(url))
                .map(who -> "; it is used by " + who).orElse("");
        return RefusedStart.because("cannot listen on " + url,
                "listen tcp " + address(url) + ": bind: address already in use" + holder)
                .advise("stop that process, or choose another address with --" + flag);
    }

    /// Returns host and port of a URL, with `localhost` replaced by the address that the listener
    /// uses.
    private static String address(URI url) {
        return Url.of(url).authority().replaceFirst("^localhost:", "127.0.0.1:");
    }
}
