{{/*
The voters are one group of pods, and the replicas another. Templates for a group get a context
whose "suffix" ends its names. Values may lack what is newer than the release that is upgraded.
*/}}
{{- define "kvd.suffixes" -}}
{{ if .Values.replicas }},-replica{{ end }}
{{- end }}

{{- define "kvd.name" -}}
{{ .Release.Name }}{{ get . "suffix" }}
{{- end }}

{{/* A StatefulSet's selector cannot change, so other pods differ in the name. */}}
{{- define "kvd.selector" -}}
app.kubernetes.io/name: kvd{{ get . "suffix" }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "kvd.labels" -}}
{{ include "kvd.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- define "kvd.podLabels" -}}
{{ merge (include "kvd.labels" . | fromYaml) (.Values.podLabels | default dict) | toYaml }}
{{- end }}

{{/* The domain of the members' names. */}}
{{- define "kvd.domain" -}}
{{ include "kvd.name" . }}-peers.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* Each restore founds a cluster with an id of its own, which no former member can enter. */}}
{{- define "kvd.token" -}}
{{ include "kvd.domain" . }}
{{- with (.Values.backup).restore }}-{{ sha256sum . | trunc 16 }}{{ end }}
{{- end }}

{{/* The scheme of a port that has this secret. */}}
{{- define "kvd.scheme" -}}
{{ if . }}https{{ else }}http{{ end }}
{{- end }}

{{/* The peer URLs of the voters, or of the first "count". */}}
{{- define "kvd.initialCluster" -}}
{{- range $index := until (int (get . "count" | default .Values.members)) }}
{{- $name := printf "%s-%d" $.Release.Name $index }}
{{- if $index }},{{ end }}
{{- $name }}={{ include "kvd.scheme" $.Values.tls.peerSecret }}://
{{- $name }}.{{ include "kvd.domain" $ }}:2380
{{- end }}
{{- end }}

{{/* The client URLs of the voters. */}}
{{- define "kvd.endpoints" -}}
{{- range $index := until (int .Values.members) }}
{{- if $index }},{{ end }}
{{- include "kvd.scheme" $.Values.tls.clientSecret }}://
{{- $.Release.Name }}-{{ $index }}.{{ include "kvd.domain" $ }}:2379
{{- end }}
{{- end }}

{{- define "kvd.sizes" -}}
KVD_MEMBERS: {{ int .Values.members | quote }}
KVD_REPLICAS: {{ int .Values.replicas | quote }}
{{- end }}
