import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.invoke.MethodType;

/// Prints each method and field that kvd's jars refer to, but that is missing from the libraries on
/// the class path. Running kvd would reveal only the references that it happens to execute.
void main(String[] jars) throws Exception {
    Set<String> missing = new TreeSet<>();
    for (String path : jars) {
        try (var jar = new ZipFile(path)) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (!entry.getName().endsWith(".class")) {
                    continue;
                }
                byte[] code = jar.getInputStream(entry).readAllBytes();
                for (var constant : ClassFile.of().parse(code).constantPool()) {
                    if (constant instanceof MemberRefEntry used && !exists(used)) {
                        missing.add(used.owner().name() + "." + used.name() + used.type());
                    }
                }
            }
        }
    }
    IO.println("missing: " + missing);
}

boolean exists(MemberRefEntry used) {
    String owner = used.owner().asInternalName().replace('/', '.');
    try {
        return owner.startsWith("java.") || owner.startsWith("[") || declares(
                Class.forName(owner, false, ClassLoader.getSystemClassLoader()),
                used.name().stringValue() + used.type().stringValue());
    } catch (ClassNotFoundException | LinkageError e) {
        return String.valueOf(e.getMessage()).contains("tcnative"); // BoringSSL is optional
    }
}

boolean declares(Class<?> type, String member) {
    return membersOf(type).contains(member)
            || Stream.concat(Stream.ofNullable(type.isInterface() ? Object.class
                    : type.getSuperclass()), Stream.of(type.getInterfaces()))
                    .anyMatch(parent -> declares(parent, member));
}

final Map<Class<?>, Set<String>> members = new HashMap<>();

Set<String> membersOf(Class<?> type) {
    return members.computeIfAbsent(type, _ -> {
        Set<String> all = new HashSet<>();
        Stream.of(type.getDeclaredFields()).forEach(
                field -> all.add(field.getName() + field.getType().descriptorString()));
        Stream.of(type.getDeclaredMethods()).forEach(method -> all.add(method.getName()
                + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                        .descriptorString()));
        Stream.of(type.getDeclaredConstructors()).forEach(made -> all.add("<init>"
                + MethodType.methodType(void.class, made.getParameterTypes()).descriptorString()));
        return all;
    });
}
