package kv.client.values;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.Set;

/// The fields of Kubernetes in which 0 or false means that they are not set, and which `kubectl`
/// then leaves out. The descriptors do not mark these fields: in Go, they have `omitempty` and are
/// no pointers. All others are shown, since `replicas: 0` or `runAsUser: 0` matters. Stateless.
final class UnsetFields {

    private static final Set<Object> ZEROS = Set.of(0, 0L, false);
    /// The names of the fields. A name is qualified by its message if the rule holds only in that
    /// message.
    private static final Set<String> NAMES = Set.of("""
            active availableReplicas chapAuthDiscovery chapAuthSession clusterScope currentReplicas
            deprecatedCount failed failureThreshold fullyLabeledReplicas globalDefault
            healthCheckNodePort hostIPC hostNetwork hostPID hostPort initialDelaySeconds
            minReadySeconds nodePort number numberAvailable numberUnavailable observedGeneration
            paused publishNotReadyAddresses readOnly readyReplicas signal sizeBytes stdin stdinOnce
            succeeded successThreshold tty unavailableReplicas unschedulable updatedNumberScheduled
            updatedReplicas DeploymentStatus.replicas Event.count ObjectMeta.generation
            Probe.periodSeconds Probe.timeoutSeconds""".split("\\s"));
    private static final Set<String> EXCEPTIONS = Set.of("AzureDiskVolumeSource.readOnly",
            "CSIVolumeSource.readOnly", "HorizontalPodAutoscalerStatus.observedGeneration",
            "StatefulSetStatus.availableReplicas");

    private UnsetFields() {
    }

    static boolean isUnset(FieldDescriptor field, Object value) {
        if (field.isRepeated() || value instanceof Message || !ZEROS.contains(value)) {
            return false;
        }
        String qualified = field.getContainingType().getName() + "." + field.getName();
        return NAMES.contains(qualified)
                || NAMES.contains(field.getName()) && !EXCEPTIONS.contains(qualified);
    }
}
