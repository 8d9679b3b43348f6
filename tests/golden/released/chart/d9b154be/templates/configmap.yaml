# Only a member without data reads these. They are not in the pods' template, so that a change
# restarts no member while another one is being replaced.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ quote .Release.Name }}
  labels: {{- include "kvd.labels" . | nindent 4 }}
data:
  ETCD_INITIAL_CLUSTER: {{ include "kvd.initialCluster" . }}
  ETCD_INITIAL_CLUSTER_STATE: {{ .Values.clusterState }}
  ETCD_INITIAL_CLUSTER_TOKEN: {{ include "kvd.domain" . }}
