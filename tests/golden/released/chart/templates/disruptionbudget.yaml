{{- range $suffix := splitList "," (include "kvd.suffixes" .) }}
{{- with dict "Values" $.Values "Release" $.Release "Files" $.Files "suffix" $suffix }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "kvd.name" . | quote }}
  labels: {{- include "kvd.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "kvd.selector" . | nindent 6 }}
{{- end }}
{{- end }}
