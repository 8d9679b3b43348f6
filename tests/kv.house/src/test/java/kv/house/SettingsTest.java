package kv.house;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;
import org.junit.jupiter.api.Test;

/// Each flag that the server accepts must have an effect, or be declared as having none.
class SettingsTest {

    private static final String SERVER = "kv\\.(member|server|daemon)/src/main/.*";
    /// A name after `.` or `::`, or before `.`.
    private static final Pattern READ = Pattern.compile("(?<=\\.|::)\\w+|\\b\\w++(?=\\.)");

    @Test
    void everySettingIsUsed() {
        List<Source> server = Source.ALL.stream()
                .filter(source -> Repository.name(source.file()).matches(SERVER))
                .toList();
        Set<String> read = server.stream()
                .flatMap(source -> Repository.lines(source.file()).stream())
                .filter(line -> !line.strip().startsWith("//"))
                .flatMap(line -> READ.matcher(line).results())
                .map(MatchResult::group)
                .collect(Collectors.toSet());
        Findings findings = new Findings("a setting is never read: use it, or declare its flag"
                + " as having no effect and remove the component");
        for (Source source : server) {
            if (source.file().getParent().endsWith("config")) {
                source.unit().getTypeDecls().forEach(type -> check(type, read, findings));
            }
        }
        findings.assertNone();
    }

    private static void check(Tree tree, Set<String> read, Findings findings) {
        if (tree.getKind() != Tree.Kind.RECORD) {
            return;
        }
        for (Tree member : ((ClassTree) tree).getMembers()) {
            if (member instanceof VariableTree field
                    && !field.getModifiers().getFlags().contains(Modifier.STATIC)) {
                String name = field.getName().toString();
                findings.addIf(!read.contains(name),
                        ((ClassTree) tree).getSimpleName() + "." + name);
            }
        }
    }
}
