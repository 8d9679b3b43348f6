package kv.house;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.Tree;
import java.nio.file.Files;
import javax.lang.model.element.Modifier;
import org.junit.jupiter.api.Test;

class DocumentationTest {

    private static final int MIN_CHARACTERS = 120;

    @Test
    void modulesAndPackagesHaveADescription() {
        Findings findings = new Findings("module-info and package-info need a description: what the"
                + " module or package contains, where to start reading, and what is elsewhere");
        for (Source source : Source.ALL) {
            String file = source.file().getFileName().toString();
            if (file.equals("module-info.java")) {
                requireDescription(source, source.unit().getModule(), findings);
            } else if (file.equals("package-info.java")) {
                requireDescription(source, source.unit().getPackage(), findings);
            }
        }
        findings.assertNone();
    }

    @Test
    void everyPackageHasAPackageInfo() {
        Findings findings = new Findings("each package needs a package-info.java with a"
                + " description");
        for (Source source : Source.ALL) {
            boolean module = source.file().endsWith("module-info.java");
            if (!source.test() && !module) {
                findings.addIf(!Files.exists(source.file().resolveSibling("package-info.java")),
                        Repository.name(source.file().getParent()));
            }
        }
        findings.assertNone();
    }

    @Test
    void theOverviewOfTheMemberNamesEachOfItsPackages() {
        Findings findings = new Findings("add the package to the table in the package-info.java of"
                + " kv.member");
        String overview = String.join("\n", Repository.lines(
                Repository.root().resolve("kv.member/src/main/java/kv/member/package-info.java")));
        String prefix = "kv.member.";
        for (Source source : Source.ALL) {
            String name = source.packageName();
            if (source.file().endsWith("package-info.java") && name.startsWith(prefix)) {
                findings.addIf(
                        !overview.contains("`" + name.substring(prefix.length()) + "`"), name);
            }
        }
        findings.assertNone();
    }

    @Test
    void publicTypesHaveADescription() {
        Findings findings = new Findings("a public type needs a documentation comment: its purpose,"
                + " the thread that uses it, and its guarantees");
        for (Source source : Source.ALL) {
            for (Tree tree : source.unit().getTypeDecls()) {
                if (!source.test() && tree instanceof ClassTree type && isPublic(type)) {
                    String doc = source.doc(type);
                    findings.addIf(doc == null || doc.isBlank(), source.place(type));
                }
            }
        }
        findings.assertNone();
    }

    private static void requireDescription(Source source, Tree tree, Findings findings) {
        String doc = source.doc(tree);
        findings.addIf(doc == null || doc.length() < MIN_CHARACTERS,
                Repository.name(source.file()));
    }

    private static boolean isPublic(ClassTree type) {
        return type.getModifiers().getFlags().contains(Modifier.PUBLIC);
    }
}
