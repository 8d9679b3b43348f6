package kv.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the modules that users add beside `kv.bundle`. Its own test checks what is inside it.
class LibraryReleaseTest {

    @ParameterizedTest
    @ValueSource(strings = {
        "kits/kv.junit", "kits/kv.recipes", "kits/kv.tck", "kv.admin", "kv.client",
        "plugins/protocol-grpc"})
    void isCompiledForJava21(String folder) {
        assertEquals(Set.of(ClassFile.JAVA_21_VERSION),
                new ModuleFolder(Repository.root().resolve(folder)).classes().stream()
                        .map(ClassModel::majorVersion).collect(Collectors.toSet()));
    }
}
