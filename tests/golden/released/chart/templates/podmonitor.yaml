{{- if (.Values.podMonitor).enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "kvd.fullname" . | quote }}
  labels: {{- merge (include "kvd.labels" . | fromYaml) (.Values.podMonitor.labels | default dict)
      | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {app.kubernetes.io/instance: {{ include "kvd.fullname" . | quote }}}
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [kvd, kvd-replica]}
  podMetricsEndpoints:
    - port: metrics
      # The alerts expect this job.
      relabelings: [{action: replace, targetLabel: job, replacement: kvd}]
{{- end }}
