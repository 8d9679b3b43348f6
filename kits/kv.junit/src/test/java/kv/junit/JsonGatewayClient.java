package kv.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import javax.net.ssl.HttpsURLConnection;

/// A client of one member's JSON gateway. Its calls return the response body, also for an error.
///
/// @param token the authentication token; empty for an anonymous client
record JsonGatewayClient(KvdCluster cluster, KvdMember member, String token) {

    JsonGatewayClient(KvdCluster cluster, KvdMember member) {
        this(cluster, member, "");
    }

    JsonGatewayClient logIn(String name, String password) {
        return new JsonGatewayClient(cluster, member, post("auth/authenticate",
                "{'name':'%s','password':'%s'}".formatted(name, password))
                .replaceFirst("(?s).*'token':'(.*?)'.*", "$1"));
    }

    String put(String key) {
        return post("kv/put", "{'key':'%s'}".formatted(base64(key)));
    }

    boolean hasKey(String key, boolean serializable) {
        String response = post("kv/range",
                "{'key':'%s','serializable':%s}".formatted(base64(key), serializable));
        if (!response.contains("'revision'")) {
            throw new AssertionError(response);
        }
        return response.contains("'count':'1'");
    }

    private static String base64(String key) {
        return Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8));
    }

    /// Posts a JSON request. Both the request and the returned response use single quotes in place
    /// of double quotes.
    String post(String method, String json) {
        try {
            var call = (HttpURLConnection)
                    member.clientUrl().resolve("/v3/" + method).toURL().openConnection();
            if (call instanceof HttpsURLConnection secure) {
                secure.setSSLSocketFactory(cluster.sslContext().getSocketFactory());
            }
            if (!token.isEmpty()) {
                call.setRequestProperty("Authorization", token);
            }
            call.setRequestProperty("Connection", "close");
            call.setDoOutput(true);
            call.getOutputStream().write(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            try (InputStream in = call.getResponseCode() == HttpURLConnection.HTTP_OK
                    ? call.getInputStream() : call.getErrorStream()) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace('"', '\'');
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
