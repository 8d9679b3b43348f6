package kv.integration.screen;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Checks the accessibility of a page with axe-core. Stateless.
final class Axe {

    private static final String SCRIPT = script();

    private Axe() {
    }

    /// Describes each element that breaks a default rule, or whose label differs from its text.
    /// The rows of a table are alike and slow to check, so ten stand for all.
    static List<?> violations(Page page) {
        if (page.evaluate("typeof axe").equals("undefined")) {
            page.evaluate(SCRIPT); // the content security policy would refuse a script element
        }
        return (List<?>) page.evaluate("""
                axe.run({ exclude: ["tbody tr:nth-child(n + 11)"] },
                        { preload: false, resultTypes: ["violations"],
                          rules: { "label-content-name-mismatch": { enabled: true } } })
                  .then(({ violations }) => violations.flatMap(rule => rule.nodes.map(node =>
                    `${rule.id} at ${node.html}: ${node.failureSummary}`)))""");
    }

    private static String script() {
        try (InputStream in = Axe.class.getResourceAsStream("/axe.min.js")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
