{{- $founding := include "kvd.founding" . | fromJson -}}
# These are not in the pods' template, so that a change of the size restarts no member.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kvd.fullname" . | quote }}
  labels: {{- include "kvd.labels" . | nindent 4 }}
data:
  {{- include "kvd.sizes" . | nindent 2 }}
  ETCD_JOIN: {{ include "kvd.endpoints" . }}
  ETCD_JOIN_REPLACE: "true"
  ETCD_INITIAL_CLUSTER: {{ include "kvd.initialCluster" . }}
  ETCD_INITIAL_CLUSTER_STATE: existing
  ETCD_INITIAL_CLUSTER_TOKEN: {{ include "kvd.token" . }}
  # The hook compares these with the values of the next change.
  KVD_CHART: {{ quote .Chart.Name }}
  KVD_PEER_LISTENERS: {{ include "kvd.peerListeners" . | quote }}
  # What an empty volume may do besides joining, until the marker NAME-founded has reached this
  # number.
  KVD_PERMIT: {{ quote $founding.permit }}
  KVD_PERMIT_FOUNDERS: {{ quote $founding.founders }}
  KVD_PERMIT_RESTORE: {{ quote $founding.restore }}
{{- if ne (include "kvd.fullname" .) .Release.Name }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "kvd.nameRecord" . }}
  labels: {{- include "kvd.labels" . | nindent 4 }}
data:
  KVD_FULLNAME: {{ include "kvd.fullname" . | quote }}
{{- end }}
