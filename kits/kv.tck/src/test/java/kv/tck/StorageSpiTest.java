package kv.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.module.ModuleReader;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kv.api.spi.storage.StorageProvider;
import org.junit.jupiter.api.Test;

/// Checks that the interfaces for storage engines only depend on the JDK, on what all plugins have
/// in common, and on the parser of sizes.
class StorageSpiTest {

    private static final String PACKAGE = "kv/api/spi/storage/";

    @Test
    void referencesOnlyTypesOfTheJdkAndItsOwn() throws IOException {
        Set<String> foreign = new TreeSet<>();
        try (ModuleReader reader = StorageProvider.class.getModule().getLayer().configuration()
                .findModule("kv.api").orElseThrow().reference().open()) {
            List<String> classes = reader.list()
                    .filter(name -> name.startsWith(PACKAGE) && name.endsWith(".class"))
                    .toList();
            assertFalse(classes.isEmpty(), "no classes of " + PACKAGE);
            for (String name : classes) {
                byte[] bytes = reader.open(name).orElseThrow().readAllBytes();
                note(ClassFile.of().parse(bytes), foreign);
            }
        }
        assertEquals(
                Set.of("kv/api/spi/plugin/PluginProvider", "kv/api/text/SizeText"), foreign);
    }

    private static void note(ClassModel model, Set<String> foreign) {
        model.constantPool().forEach(entry -> {
            if (entry instanceof ClassEntry type) {
                note(type.asInternalName(), foreign);
            }
        });
        model.fields().forEach(field -> note(field.fieldType().stringValue(), foreign));
        model.methods().forEach(method -> {
            note(method.methodTypeSymbol().returnType().descriptorString(), foreign);
            method.methodTypeSymbol().parameterList()
                    .forEach(type -> note(type.descriptorString(), foreign));
        });
    }

    /// Adds a type to `foreign` if it is not part of the JDK or of the storage interfaces.
    ///
    /// @param type internal name or descriptor of a type
    private static void note(String type, Set<String> foreign) {
        String name = type.replaceFirst("^\\[*L|^\\[+", "").replace(";", "");
        if (name.length() > 1 && !name.startsWith("java/") && !name.startsWith(PACKAGE)) {
            foreign.add(name);
        }
    }
}
