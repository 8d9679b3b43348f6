package kv.admin;

import kv.api.spi.console.ConsoleOptions;
import kv.api.spi.console.ConsoleProvider;

/// Provides the browser console to ServiceLoader.
public final class AdminConsoleProvider implements ConsoleProvider {

    /// Called by ServiceLoader.
    public AdminConsoleProvider() {
        // stateless: nothing to set up
    }

    @Override
    public String name() {
        return "admin";
    }

    @Override
    public Console start(ConsoleOptions options) {
        return AdminConsole.start(options);
    }
}
