# Only a member without data reads these. They are not in the pods' template, so that a change
# restarts no member while another one is being replaced.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ quote .Release.Name }}
  labels: {{- include "kvd.labels" . | nindent 4 }}
data:
  ETCD_INITIAL_CLUSTER: {{ include "kvd.initialCluster" . }}
  {{- /* After a restore, a member without data must never found a cluster. */}}
  ETCD_INITIAL_CLUSTER_STATE: {{ if (.Values.backup).restore }}existing
    {{- else }}{{ .Values.clusterState }}{{ end }}
  ETCD_INITIAL_CLUSTER_TOKEN: {{ include "kvd.token" . }}
