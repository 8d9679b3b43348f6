{{- define "kvd.selector" -}}
app.kubernetes.io/name: kvd
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "kvd.labels" -}}
{{ include "kvd.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The domain of the members' names. */}}
{{- define "kvd.domain" -}}
{{ .Release.Name }}-peers.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* The scheme of a port that has this secret. */}}
{{- define "kvd.scheme" -}}
{{ if . }}https{{ else }}http{{ end }}
{{- end }}

{{- define "kvd.initialCluster" -}}
{{- range $index := until (int .Values.members) }}
{{- $name := printf "%s-%d" $.Release.Name $index }}
{{- if $index }},{{ end }}
{{- $name }}={{ include "kvd.scheme" $.Values.tls.peerSecret }}://
{{- $name }}.{{ include "kvd.domain" $ }}:2380
{{- end }}
{{- end }}
