package kv.house;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.lang.model.element.Modifier;
import org.junit.jupiter.api.Test;

class SizesTest {

    private static final int FILE_LINES = 600;
    private static final int TEST_FILE_LINES = 800;
    private static final int METHOD_LINES = 60;
    private static final int TEST_METHOD_LINES = 80;
    private static final int PARAMETERS = 6;
    private static final int FIELDS = 12;
    private static final int TYPES = 30;
    private static final int NESTING = 3;
    private static final int COLUMNS = 100;
    /// Classes that create parts and connect them. Each part is a field; a limit would only hide
    /// some in holder classes.
    private static final Set<String> WIRING = Set.of("kv.member.Member",
            "kv.member.MemberServices", "kv.member.ThreadedMember", "kv.member.consensus.RaftLoop",
            "kv.server.assembly.ServerAssembler");

    @Test
    void filesAreShort() {
        Ratchet ratchet = new Ratchet("file", "a file has at most " + FILE_LINES + " lines (a test "
                + TEST_FILE_LINES + "): split a type with two responsibilities");
        for (Source source : Source.ALL) {
            int lines = Repository.lines(source.file()).size();
            ratchet.check(Repository.name(source.file()), lines,
                    source.test() ? TEST_FILE_LINES : FILE_LINES);
        }
        ratchet.assertMet();
    }

    @Test
    void methodsAreShort() {
        Ratchet ratchet = new Ratchet("method", "a method has at most " + METHOD_LINES + " lines"
                + " (in a test " + TEST_METHOD_LINES + "): extract methods, for example one for"
                + " each case of a switch");
        each((source, type, method) -> ratchet.check(name(source, type, method),
                (int) (source.endLine(method) - source.startLine(method) + 1),
                source.test() ? TEST_METHOD_LINES : METHOD_LINES));
        ratchet.assertMet();
    }

    @Test
    void methodsHaveFewParameters() {
        Ratchet ratchet = new Ratchet("parameters", "at most " + PARAMETERS
                + " parameters: introduce a record, or split the type");
        each((source, type, method) -> {
            if (type.getKind() != Tree.Kind.RECORD || !isConstructor(method)) {
                ratchet.check(name(source, type, method),
                        method.getParameters().size(), PARAMETERS);
            }
        });
        ratchet.assertMet();
    }

    @Test
    void typesHaveFewFields() {
        Ratchet ratchet = new Ratchet("fields", "at most " + FIELDS + " fields, without constants:"
                + " split the type by responsibility, or group configuration in records");
        for (Source source : Source.ALL) {
            new TreeScanner<Void, Void>() {
                @Override
                public Void visitClass(ClassTree type, Void nothing) {
                    if (!WIRING.contains(source.packageName() + "." + type.getSimpleName())) {
                        ratchet.check(name(source, type), fields(type), FIELDS);
                    }
                    return super.visitClass(type, nothing);
                }
            }.scan(source.unit(), null);
        }
        ratchet.assertMet();
    }

    @Test
    void packagesHaveFewTypes() {
        Map<String, Integer> counts = new TreeMap<>();
        for (Source source : Source.ALL) {
            Path folder = source.file().getParent();
            int types = source.unit().getTypeDecls().size();
            counts.merge(Repository.name(folder), types, Integer::sum);
        }
        Ratchet ratchet = new Ratchet("types", "at most " + TYPES + " top-level types in a package:"
                + " keep the central ones and move the others to a subpackage");
        counts.forEach((folder, count) -> ratchet.check(folder, count, TYPES));
        ratchet.assertMet();
    }

    @Test
    void blocksAreNotDeeplyNested() {
        Ratchet ratchet = new Ratchet("nesting", "at most " + NESTING + " levels of loops, branches"
                + " and try blocks: return early, or extract a method");
        each((source, type, method) -> ratchet.check(name(source, type, method),
                new Nesting().of(method), NESTING));
        ratchet.assertMet();
    }

    @Test
    void linesAreShort() {
        Ratchet ratchet = new Ratchet("columns", "a line has at most " + COLUMNS + " columns");
        for (Source source : Source.ALL) {
            List<String> lines = Repository.lines(source.file());
            List<Integer> tooLong = new ArrayList<>();
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i).length() > COLUMNS) {
                    tooLong.add(i + 1);
                }
            }
            ratchet.check(Repository.name(source.file()), tooLong.size(), 0, ", lines " + tooLong);
        }
        ratchet.assertMet();
    }

    /// Checks one method and adds its violation, if there is one.
    private interface MethodRule {
        void look(Source source, ClassTree type, MethodTree method);
    }

    private static void each(MethodRule rule) {
        for (Source source : Source.ALL) {
            new TreeScanner<Void, Void>() {
                @Override
                public Void visitClass(ClassTree type, Void nothing) {
                    for (Tree member : type.getMembers()) {
                        if (member instanceof MethodTree method) {
                            rule.look(source, type, method);
                        }
                    }
                    return super.visitClass(type, nothing);
                }
            }.scan(source.unit(), null);
        }
    }

    private static int fields(ClassTree type) {
        int count = 0;
        for (Tree member : type.getMembers()) {
            if (member instanceof VariableTree field) {
                Set<Modifier> flags = field.getModifiers().getFlags();
                count += flags.contains(Modifier.STATIC) ? 0 : 1;
            }
        }
        return type.getKind() == Tree.Kind.INTERFACE ? 0 : count;
    }

    private static boolean isConstructor(MethodTree method) {
        return method.getReturnType() == null;
    }

    private static String name(Source source, ClassTree type) {
        return Repository.name(source.file()) + "#" + type.getSimpleName();
    }

    private static String name(Source source, ClassTree type, MethodTree method) {
        return name(source, type) + "." + method.getName();
    }
}
