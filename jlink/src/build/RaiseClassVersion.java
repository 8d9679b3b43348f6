import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/// Rewrites the Java 5 classes of a jar in the class file format of Java 8, with the same
/// instructions. The AOT cache omits classes without stack maps, and their subclasses, so each
/// start would otherwise load and verify them again.
final class RaiseClassVersion {

    private static final ClassTransform RAISE = ClassTransform
            .dropping(element -> element instanceof ClassFileVersion)
            .andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL))
            .andThen(ClassTransform.endHandler(
                    built -> built.withVersion(ClassFile.JAVA_8_VERSION, 0)));

    private RaiseClassVersion() {
    }

    /// @param arguments the jar, which is changed in place
    public static void main(String[] arguments) throws IOException {
        Path jar = Path.of(arguments[0]);
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            for (Map.Entry<Path, byte[]> raised : raised(jar, content).entrySet()) {
                Files.write(raised.getKey(), raised.getValue());
            }
        }
    }

    private static Map<Path, byte[]> raised(Path jar, FileSystem content) throws IOException {
        Map<Path, byte[]> raised = new HashMap<>();
        try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()});
                Stream<Path> files = Files.walk(content.getPath("/"))) {
            ClassFile format = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
                    ClassHierarchyResolver.ofResourceParsing(loader).cached()));
            for (Path file : files.filter(any -> any.toString().endsWith(".class")).toList()) {
                ClassModel model = format.parse(file);
                if (model.majorVersion() < ClassFile.JAVA_6_VERSION) {
                    raised.put(file, format.transformClass(model, RAISE));
                }
            }
        }
        return raised;
    }
}
