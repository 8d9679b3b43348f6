{{- range $suffix := splitList "," (include "kvd.suffixes" .) }}
{{- with dict "Values" $.Values "Release" $.Release "Files" $.Files "suffix" $suffix }}
---
# For clients: the members that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kvd.name" . | quote }}
  labels: {{- include "kvd.labels" . | nindent 4 }}
spec:
  selector: {{- include "kvd.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 2379, targetPort: client}
---
# Gives each member its name. Members must find each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kvd.name" . }}-peers
  labels: {{- include "kvd.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "kvd.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 2379, targetPort: client}
    - {name: peer, port: 2380, targetPort: peer}
    - {name: metrics, port: 2381, targetPort: metrics}
{{- end }}
{{- end }}
