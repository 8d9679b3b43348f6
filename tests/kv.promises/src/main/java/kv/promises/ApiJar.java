package kv.promises;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collection;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.zip.Deflater;

/// Records types for comparisons with later versions. It writes a jar with their classes, without
/// private members and method bodies, which takes a third of the space. The classes cannot be run.
final class ApiJar {

    private static final LocalDateTime FIXED_TIME = LocalDateTime.of(2026, 1, 1, 0, 0);
    private static final ClassFile CLASS_FILE = ClassFile.of(
            ClassFile.DebugElementsOption.DROP_DEBUG, ClassFile.LineNumbersOption.DROP_LINE_NUMBERS,
            ClassFile.ConstantPoolSharingOption.NEW_POOL);
    private static final ClassTransform SIGNATURES_ONLY = ClassTransform.dropping(ApiJar::isHidden)
            .andThen(ClassTransform.transformingMethods(
                    MethodTransform.dropping(CodeAttribute.class::isInstance)));

    private ApiJar() {
    }

    static void write(Collection<Class<?>> types, Path target) throws IOException {
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(target))) {
            out.setLevel(Deflater.BEST_COMPRESSION);
            for (Class<?> type : types) {
                copy(type, out);
            }
        }
    }

    private static void copy(Class<?> type, JarOutputStream out) throws IOException {
        JarEntry entry = new JarEntry(type.getName().replace('.', '/') + ".class");
        entry.setTimeLocal(FIXED_TIME);
        out.putNextEntry(entry);
        try (InputStream in = type.getResourceAsStream("/" + entry.getName())) {
            out.write(CLASS_FILE.transformClass(
                    CLASS_FILE.parse(in.readAllBytes()), SIGNATURES_ONLY));
        }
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
