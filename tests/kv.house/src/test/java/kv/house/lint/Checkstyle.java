package kv.house.lint;

import com.puppycrawl.tools.checkstyle.AbstractAutomaticBean.OutputStreamOptions;
import com.puppycrawl.tools.checkstyle.Checker;
import com.puppycrawl.tools.checkstyle.ConfigurationLoader;
import com.puppycrawl.tools.checkstyle.DefaultLogger;
import com.puppycrawl.tools.checkstyle.PropertiesExpander;
import com.puppycrawl.tools.checkstyle.api.AuditEvent;
import com.puppycrawl.tools.checkstyle.api.CheckstyleException;
import com.puppycrawl.tools.checkstyle.checks.imports.UnusedImportsCheck;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import kv.house.Repository;

/// Runs Checkstyle with the rules of `checkstyle.xml`.
final class Checkstyle {

    private Checkstyle() {
    }

    /// Returns a line for each violation, with the name of its rule in brackets at the end.
    ///
    /// @throws CheckstyleException if a file cannot be parsed
    static List<String> violations(List<Path> files) throws CheckstyleException {
        List<String> found = new ArrayList<>();
        Checker checker = new Checker();
        try {
            checker.setModuleClassLoader(Checker.class.getClassLoader());
            checker.configure(ConfigurationLoader.loadConfiguration(
                    Repository.resource("checkstyle.xml").toString(),
                    new PropertiesExpander(new Properties())));
            checker.addFilter(event -> !isImportForALink(event));
            checker.addListener(
                    new DefaultLogger(OutputStream.nullOutputStream(), OutputStreamOptions.NONE) {
                        @Override
                        public void addError(AuditEvent event) {
                            found.add(describe(event));
                        }
                    });
            checker.process(files.stream().map(Path::toFile).toList());
        } finally {
            checker.destroy();
        }
        return found;
    }

    /// Whether a violation is a false "unused import". Checkstyle does not read `///` comments, so
    /// it reports imports that only a link in such a comment needs.
    private static boolean isImportForALink(AuditEvent event) {
        if (!event.getSourceName().equals(UnusedImportsCheck.class.getName())) {
            return false;
        }
        List<String> lines = Repository.lines(Path.of(event.getFileName()));
        String type = lines.get(event.getLine() - 1).replaceAll(".*\\.|;.*", "");
        Pattern link = Pattern.compile("^\\s*///.*(\\[|@throws |@see |@link |#\\w+\\([^)]*)"
                + "(?<!\\w)" + Pattern.quote(type) + "\\b");
        return lines.stream().anyMatch(link.asPredicate());
    }

    private static String describe(AuditEvent event) {
        String rule = event.getSourceName().replaceAll(".*\\.|Check$", "");
        return Repository.name(Path.of(event.getFileName())) + ":" + event.getLine() + ": "
                + event.getMessage() + " [" + rule + "]";
    }
}
