package kv.integration.access;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kv.api.spi.authentication.Authenticator;
import kv.api.spi.authentication.AuthenticatorProvider;
import kv.api.spi.authentication.Credential;
import kv.api.spi.authentication.Verdict;
import kv.api.spi.plugin.PluginContext;

/// A plugin that accepts `issued-NAME` as a token of the user `NAME`.
public final class TokenPlugin implements AuthenticatorProvider {

    static final String PREFIX = "issued-";

    /// Called by the server.
    public TokenPlugin() {
        // nothing to set up
    }

    @Override
    public String name() {
        return "issuer";
    }

    @Override
    public Authenticator create(PluginContext context) {
        return new Authenticator() {
            @Override
            public boolean handles(Credential credential) {
                return credential instanceof Credential.Token token
                        && token.text().startsWith(PREFIX);
            }

            @Override
            public CompletionStage<Verdict> check(Credential credential) {
                return CompletableFuture.completedFuture(new Verdict.Valid(
                        ((Credential.Token) credential).text().substring(PREFIX.length())));
            }
        };
    }
}
