# These are not in the pods' template, so that a change of the size restarts no member.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ quote .Release.Name }}
  labels: {{- include "kvd.labels" . | nindent 4 }}
data:
  {{- include "kvd.sizes" . | nindent 2 }}
  ETCD_JOIN: {{ include "kvd.endpoints" . }}
  ETCD_JOIN_REPLACE: "true"
  ETCD_INITIAL_CLUSTER: {{ include "kvd.initialCluster" . }}
  # Only the plan of hooks.yaml lets a member found a cluster.
  ETCD_INITIAL_CLUSTER_STATE: existing
  ETCD_INITIAL_CLUSTER_TOKEN: {{ include "kvd.token" . }}
