package kv.client.values;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The protobuf descriptors of Kubernetes' types. The build takes them from Kubernetes' Java client
/// (`src/build/KubernetesDescriptors.java`). They are read when this class is first used.
/// Thread-safe.
final class KubernetesTypes {

    private static final String RESOURCE = "kubernetes.descriptors";
    /// The descriptor files, by the last two parts of their protobuf package, such as `apps.v1`.
    private static final Map<String, FileDescriptor> FILES = read();

    private KubernetesTypes() {
    }

    /// Finds the type of an object.
    ///
    /// @param apiVersion such as `v1` or `rbac.authorization.k8s.io/v1`
    static Optional<Descriptor> find(String apiVersion, String kind) {
        String name = apiVersion.contains("/")
                ? apiVersion.replaceFirst("(\\.[^/]*)?/", ".") : "core." + apiVersion;
        return Optional.ofNullable(FILES.get(name)).map(file -> file.findMessageTypeByName(kind));
    }

    /// The type that has only the metadata, which all objects have in common.
    static Descriptor anyObject() {
        return find("meta/v1", "PartialObjectMetadata").orElseThrow();
    }

    private static Map<String, FileDescriptor> read() {
        try (InputStream in = KubernetesTypes.class.getResourceAsStream(RESOURCE)) {
            if (in == null) {
                throw new IllegalStateException("the build has not made " + RESOURCE);
            }
            Map<String, FileDescriptor> byName = new HashMap<>();
            Map<String, FileDescriptor> byPackage = new HashMap<>();
            for (FileDescriptorProto file : FileDescriptorSet.parseFrom(in).getFileList()) {
                FileDescriptor built = FileDescriptor.buildFrom(file, file.getDependencyList()
                        .stream().map(byName::get).toArray(FileDescriptor[]::new));
                byName.put(file.getName(), built);
                byPackage.put(file.getPackage().replaceFirst(".*\\.(\\w+\\.\\w+)$", "$1"), built);
            }
            return Map.copyOf(byPackage);
        } catch (IOException | DescriptorValidationException e) {
            throw new IllegalStateException(RESOURCE + " is damaged", e);
        }
    }
}
