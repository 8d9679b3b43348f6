package kv.api.spi.authentication;

import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.PluginProvider;

/// An authentication plugin. A member uses every installed authentication plugin whose required
/// settings are given.
public interface AuthenticatorProvider extends PluginProvider {

    /// Creates the authenticator. Called once, before the member is opened, so the context has no
    /// services yet. It should not wait for another server, which may itself need the cluster. An
    /// exception aborts the member's start.
    Authenticator create(PluginContext context);
}
