{{/*
The voters are one group of pods, and the replicas another. Templates for a group get a context
whose "suffix" ends its names. Values may lack what is newer than the release that is upgraded.
*/}}
{{- define "kvd.suffixes" -}}
{{ if .Values.replicas }},-replica{{ end }}
{{- end }}

{{/* Begins all names, and is the instance in labels, so that a release can have two clusters. */}}
{{- define "kvd.fullname" -}}
{{ .Values.fullnameOverride | default (list .Release.Name .Values.nameOverride | compact | join "-") }}
{{- end }}

{{/* The ConfigMap that has an overridden name, whatever name the next change has. */}}
{{- define "kvd.nameRecord" -}}
{{ .Release.Name }}-{{ lower .Chart.Name | replace "_" "-" }}-name
{{- end }}

{{- define "kvd.name" -}}
{{ include "kvd.fullname" . }}{{ get . "suffix" }}
{{- end }}

{{/* A StatefulSet's selector cannot change, so other pods differ in the name. */}}
{{- define "kvd.selector" -}}
app.kubernetes.io/name: kvd{{ get . "suffix" }}
app.kubernetes.io/instance: {{ include "kvd.fullname" . | quote }}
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

{{/* A text that identifies what the values restore, from a backup or a snapshot; or nothing. */}}
{{- define "kvd.restoreSource" -}}
{{- $snapshot := .Values.snapshot | default dict }}
{{- if not $snapshot.file }}
  {{- (.Values.backup).restore | default "" }}
{{- else if (.Values.backup).restore }}
  {{- fail "a cluster begins from one source: clear snapshot.file or backup.restore" }}
{{- else if not (or $snapshot.claimName (isAbs $snapshot.file)) }}
  {{- fail "snapshot.file needs a volume: set snapshot.claimName, or give an absolute path" }}
{{- else }}
  {{- list $snapshot.claimName $snapshot.file $snapshot.flags | compact | toJson }}
{{- end }}
{{- end }}

{{/* Each restore founds a cluster with an id of its own, which no former member can enter. */}}
{{- define "kvd.token" -}}
{{ include "kvd.domain" . }}
{{- with include "kvd.restoreSource" . }}-{{ sha256sum . | trunc 16 }}{{ end }}
{{- end }}

{{/* The scheme of a port that has this secret. */}}
{{- define "kvd.scheme" -}}
{{ if . }}https{{ else }}http{{ end }}
{{- end }}

{{/* The peer URLs of the voters, or of the first "count". */}}
{{- define "kvd.initialCluster" -}}
{{- range $index := until (int (get . "count" | default .Values.members)) }}
{{- $name := printf "%s-%d" (include "kvd.fullname" $) $index }}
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
{{- include "kvd.fullname" $ }}-{{ $index }}.{{ include "kvd.domain" $ }}:2379
{{- end }}
{{- end }}

{{/* The URLs on which members listen for peers. The last flag in extraArgs has precedence. */}}
{{- define "kvd.peerListeners" -}}
{{- $flags := .Values.extraArgs | default list | join " " | print " " }}
{{- regexFindAll " --?listen-peer-urls[= ][^ ]+" $flags -1 | last | default "" | trim
    | replace "=" " " | splitList " " | last
    | default (print (include "kvd.scheme" .Values.tls.peerSecret) "://0.0.0.0:2380") }}
{{- end }}

{{- define "kvd.sizes" -}}
KVD_MEMBERS: {{ int .Values.members | quote }}
KVD_REPLICAS: {{ int .Values.replicas | quote }}
{{- end }}
