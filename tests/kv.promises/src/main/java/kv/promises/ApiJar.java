package kv.promises;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/// Records the public API of a module for comparisons with later versions. It writes a jar with the
/// classes of the exported packages, without private members and method bodies, which takes a third
/// of the space. The classes cannot be run.
public final class ApiJar {

    private static final String MODULE = "module-info.class";
    private static final LocalDateTime FIXED_TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

    private final ClassFile classFile = ClassFile.of(
            ClassFile.DebugElementsOption.DROP_DEBUG, ClassFile.LineNumbersOption.DROP_LINE_NUMBERS,
            ClassFile.ConstantPoolSharingOption.NEW_POOL);

    private ApiJar() {
    }

    /// @param arguments the jar of the module, and the file to write
    public static void main(String[] arguments) throws IOException {
        new ApiJar().write(Path.of(arguments[0]), Path.of(arguments[1]));
    }

    private void write(Path module, Path target) throws IOException {
        try (JarFile jar = new JarFile(module.toFile());
                JarOutputStream out = new JarOutputStream(Files.newOutputStream(target))) {
            out.setLevel(Deflater.BEST_COMPRESSION);
            Set<String> exported = exports(module);
            jar.stream().filter(entry -> isOffered(entry, exported))
                    .forEach(entry -> copy(jar, entry, out));
        }
    }

    /// The packages that a jar exports to all modules. A jar without a module descriptor offers
    /// the package that has its name.
    static Set<String> exports(Path jar) {
        ModuleDescriptor module = ModuleFinder.of(jar).findAll().iterator().next().descriptor();
        Stream<String> packages = module.isAutomatic()
                ? module.packages().stream().filter(module.name()::equals)
                : module.exports().stream().filter(exports -> !exports.isQualified())
                        .map(ModuleDescriptor.Exports::source);
        return packages.collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isOffered(JarEntry entry, Set<String> exported) {
        String name = entry.getName();
        String folder = name.substring(0, Math.max(0, name.lastIndexOf('/')));
        return name.equals(MODULE)
                || name.endsWith(".class") && exported.contains(folder.replace('/', '.'));
    }

    private void copy(JarFile jar, JarEntry entry, JarOutputStream out) {
        try (InputStream in = jar.getInputStream(entry)) {
            byte[] bytes = in.readAllBytes();
            if (!entry.getName().equals(MODULE)) {
                ClassModel type = classFile.parse(bytes);
                if (!isVisible(type.flags().flags())) {
                    return;
                }
                bytes = classFile.transformClass(type, ClassTransform
                        .dropping(ApiJar::isHidden)
                        .andThen(ClassTransform.transformingMethods(MethodTransform
                                .dropping(CodeAttribute.class::isInstance))));
            }
            JarEntry copy = new JarEntry(entry.getName());
            copy.setTimeLocal(FIXED_TIME);
            out.putNextEntry(copy);
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(entry.getName(), e);
        }
    }

    /// Whether a class or member belongs to the API. Non-public types are included, because they
    /// can be supertypes of public ones.
    private static boolean isVisible(Set<AccessFlag> flags) {
        return !flags.contains(AccessFlag.SYNTHETIC);
    }

    private static boolean isHidden(ClassElement element) {
        return switch (element) {
            case MethodModel method -> method.flags().has(AccessFlag.PRIVATE)
                    || method.methodName().equalsString("<clinit>");
            case FieldModel field -> field.flags().has(AccessFlag.PRIVATE);
            default -> false;
        };
    }
}
