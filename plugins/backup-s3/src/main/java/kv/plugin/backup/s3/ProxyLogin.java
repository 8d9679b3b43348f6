package kv.plugin.backup.s3;

import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import javax.net.ssl.HttpsURLConnection;
import kv.net.HttpProxies;
import kv.net.Url;

/// Gives a proxy the user and password from the proxy's URL. Connections share one instance,
/// because Java reuses a connection only with the same authenticator. Any thread.
final class ProxyLogin extends Authenticator {

    private static final String DISABLED_SCHEMES = "jdk.http.auth.tunneling.disabledSchemes";

    /// The login for this thread's request, until it is used. Java would try a wrong password 20
    /// times, which can lock the account.
    private final ThreadLocal<String> unusedLogin = new ThreadLocal<>();

    /// Lets Java send a password for a tunnel, if the environment has one. Java reads this setting
    /// only once, at the first HTTP connection of the process.
    static void allowForTunnels() {
        if (HttpProxies.SYSTEM.hasLogin()) {
            System.getProperties().putIfAbsent(DISABLED_SCHEMES, "");
        }
    }

    /// Prepares a connection that the calling thread is about to use.
    void addTo(HttpURLConnection connection, Url proxy) {
        if (proxy.user().isEmpty()) {
            return;
        }
        if (connection instanceof HttpsURLConnection) {
            // A header would pass through the tunnel, and show the password to the server.
            unusedLogin.set(proxy.user().get());
            connection.setAuthenticator(this);
        } else {
            connection.setRequestProperty(
                    "Proxy-Authorization", HttpProxies.authorization(proxy).orElseThrow());
        }
    }

    @Override
    protected PasswordAuthentication getPasswordAuthentication() {
        String login = unusedLogin.get();
        if (login == null || getRequestorType() != RequestorType.PROXY) {
            return null;
        }
        unusedLogin.remove();
        String[] parts = login.split(":", 2);
        return new PasswordAuthentication(
                parts[0], parts.length == 2 ? parts[1].toCharArray() : new char[0]);
    }
}
