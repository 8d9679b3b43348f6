{{- /*
The plan is a ConfigMap that hooks write before Helm changes anything else. Its sizes keep a pod
that is about to go from joining again. It may also let empty volumes found or restore the cluster,
until a Job has seen all members serve and the next hook replaces it. It outlives the release.
*/}}
{{- define "kvd.hook" -}}
name: {{ .root.Release.Name }}-{{ .name }}
labels: {{- include "kvd.labels" .root | nindent 2 }}
annotations:
  helm.sh/hook: {{ .events }}
  helm.sh/hook-weight: {{ quote .weight }}
  helm.sh/hook-delete-policy: before-hook-creation{{ if ne .name "plan" }},hook-succeeded{{ end }}
{{- end }}

{{- define "kvd.job" -}}
apiVersion: batch/v1
kind: Job
metadata: {{- include "kvd.hook" . | nindent 2 }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ .seconds }}
  template:
    {{- with .root }}
    metadata:
      labels: {{- include "kvd.labels" (dict "Release" .Release "suffix" "-hook") | nindent 8 }}
    spec:
      {{- include "kvd.pod" . | nindent 6 }}
      restartPolicy: Never
      automountServiceAccountToken: false
      volumes: {{- include "kvd.joinVolumes" . | nindent 8 }}
      containers:
        - name: hook
          {{- include "kvd.image" . | nindent 10 }}
          {{- include "kvd.script" . | nindent 10 }}
          args: {{ toJson $.args }}
          envFrom:
            - configMapRef: {name: {{ quote .Release.Name }}, optional: true}
          env:
            - {name: ETCD_JOIN, value: {{ include "kvd.endpoints" . | quote }}}
            {{- include "kvd.joinVariables" . | nindent 12 }}
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 512Mi}
          volumeMounts: {{- include "kvd.joinMounts" . | nindent 12 }}
    {{- end }}
{{- end }}

{{- $name := .Release.Name }}
{{- $members := int .Values.members }}
{{- $plan := (lookup "v1" "ConfigMap" .Release.Namespace (print $name "-plan")).data
    | default dict }}
{{- $kept := list }}
{{- range until 7 }}
{{- if lookup "v1" "PersistentVolumeClaim" $.Release.Namespace (printf "data-%s-%d" $name .) }}
{{- $kept = append $kept . }}
{{- end }}
{{- end }}
{{- $ended := and $plan (not $plan.KVD_FOUNDERS) (not $plan.KVD_RESTORE) }}
{{- if and .Release.IsInstall $ended (has $members $kept) (gt (int $plan.KVD_MEMBERS) $members) }}
{{- fail (printf "the kept volumes are of %s members: install that many, and shrink afterwards"
    $plan.KVD_MEMBERS) }}
{{- end }}

{{- $restore := and (.Values.backup).restore (include "kvd.token" .) | default "" }}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $restored := $plan.KVD_RESTORED }}
{{- if and $running (not $plan) }}
  {{- /* An earlier chart has installed the cluster, or the plan was deleted. */}}
  {{- $restored =
      ((lookup "v1" "ConfigMap" .Release.Namespace $name).data).ETCD_INITIAL_CLUSTER_TOKEN }}
{{- end }}
{{- $once := dict }}
{{- if $restore }}
  {{- if or (not $kept) (ne $restore ($restored | default "")) }}
    {{- if and $running (ne $restore ($plan.KVD_RESTORE | default "")) }}
      {{- fail (print "to keep the present data, clear backup.restore; to replace them, first"
          " delete the StatefulSets and their volumes") }}
    {{- else if and $running (ne (int $plan.KVD_MEMBERS) $members) }}
      {{- /* Pods with another list of members would restore a second cluster. */}}
      {{- fail (printf "a restore has not ended: upgrade with members=%s first"
          $plan.KVD_MEMBERS) }}
    {{- end }}
    {{- $once = dict "KVD_RESTORE" $restore }}
  {{- end }}
{{- else if eq .Values.clusterState "new" }}
  {{- if .Release.IsUpgrade }}
    {{- /* An installation that has failed goes on. */}}
    {{- $once = pick $plan "KVD_FOUNDERS" }}
  {{- else if or (not $kept) (and (not $ended) (eq (toJson $kept) (toJson (until $members)))) }}
    {{- /* Beside kept volumes, new ones could be a quorum of a second cluster. */}}
    {{- $once = dict "KVD_FOUNDERS" (include "kvd.initialCluster" .) }}
  {{- end }}
{{- end }}
{{- $before := "pre-install,pre-upgrade" }}
{{- $after := "post-install,post-upgrade" }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "kvd.hook" (dict "root" . "name" "plan" "weight" 0
    "events" (print (ternary $before $after (empty $once)) ",pre-rollback")) | nindent 2 }}
data:
  {{- include "kvd.sizes" . | nindent 2 }}
  KVD_RESTORED: {{ quote $restore }}
{{- if or $running (not $once.KVD_RESTORE) }}
---
# Its time is less than Helm's, so that it removes nobody after Helm has given up.
{{ include "kvd.job" (dict "root" . "name" "shrink" "events" "pre-upgrade,pre-rollback" "weight" 1
    "seconds" 240 "args" (list "shrink" $name (toString $members)
    (toString (int .Values.replicas)))) }}
{{- end }}
{{- if $once }}
---
# Last, for tools that apply hooks like other objects.
apiVersion: v1
kind: ConfigMap
metadata: {{- include "kvd.hook" (dict "root" . "name" "plan" "events" $before "weight" 0)
    | nindent 2 }}
data:
  {{- include "kvd.sizes" . | nindent 2 }}
  {{- toYaml $once | nindent 2 }}
---
{{ include "kvd.job" (dict "root" . "name" "founded" "events" $after "weight" -1
    "seconds" 86400 "args" (list "await_founders")) }}
{{- end }}
