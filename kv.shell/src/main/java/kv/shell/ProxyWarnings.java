package kv.shell;

import java.io.PrintStream;
import java.util.logging.Level;
import java.util.logging.Logger;
import kv.net.HttpProxies;

/// Prints the warning about an invalid proxy variable, although kvsh has turned its logs off.
final class ProxyWarnings {

    /// A logger that nothing refers to is collected, and loses its settings.
    private static final Logger LOGGER = Logger.getLogger(HttpProxies.class.getName());

    private ProxyWarnings() {
    }

    static void printTo(PrintStream err) {
        LOGGER.setLevel(Level.WARNING);
        LOGGER.setFilter(record -> {
            err.println("Warning: " + record.getMessage());
            return false;
        });
    }
}
