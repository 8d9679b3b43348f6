package kv.server;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/// Writes a `module-info.class` (JVMS 4.7.25). Java 21 has no API for class files, and javac
/// refuses to require a module that is missing.
final class ModuleInfoFile {

    private static final int JAVA_21 = 65;
    private static final int ACC_MODULE = 0x8000;
    private static final int UTF8 = 1;
    private static final int CLASS = 7;
    private static final int MODULE = 19;

    private final ByteArrayOutputStream constants = new ByteArrayOutputStream();
    private int constantCount;

    private ModuleInfoFile() {
    }

    /// The descriptor of a module that provides one service.
    static byte[] of(String name, Class<?> service, Class<?> provider, String... requires)
            throws IOException {
        var pool = new ModuleInfoFile();
        var module = new ByteArrayOutputStream();
        writeShorts(module, pool.add(MODULE, name), 0, 0);
        writeShorts(module, 1 + requires.length, pool.add(MODULE, "java.base"), 0, 0);
        for (String required : requires) {
            writeShorts(module, pool.add(MODULE, required), 0, 0);
        }
        writeShorts(module, 0, 0, 0); // no exports, opens or uses
        writeShorts(module, 1, pool.add(CLASS, service.getName().replace('.', '/')),
                1, pool.add(CLASS, provider.getName().replace('.', '/')));
        int self = pool.add(CLASS, "module-info");
        int attribute = pool.addText("Module");

        var file = new ByteArrayOutputStream();
        writeShorts(file, 0xcafe, 0xbabe, 0, JAVA_21, pool.constantCount + 1);
        pool.constants.writeTo(file);
        writeShorts(file, ACC_MODULE, self, 0, 0, 0, 0); // no supertypes, fields or methods
        writeShorts(file, 1, attribute, 0, module.size());
        module.writeTo(file);
        return file.toByteArray();
    }

    private int add(int tag, String name) throws IOException {
        int text = addText(name);
        constants.write(tag);
        writeShorts(constants, text);
        return ++constantCount;
    }

    private int addText(String text) throws IOException {
        constants.write(UTF8);
        new DataOutputStream(constants).writeUTF(text);
        return ++constantCount;
    }

    private static void writeShorts(ByteArrayOutputStream out, int... values) {
        for (int value : values) {
            out.write(value >> 8);
            out.write(value);
        }
    }
}
