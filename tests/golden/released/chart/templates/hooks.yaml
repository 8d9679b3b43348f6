{{- /*
Hooks check, remove members, and write markers, which only withdraw what the ordinary ConfigMap
permits. The markers outlive the release. A rollback runs the stored hooks of its target, so those
must be right in any later state of the cluster. The Jobs stay for their logs: Flux cannot handle
Helm's annotation that would print them.
*/}}
{{- define "kvd.hook" -}}
name: {{ include "kvd.fullname" .root }}-{{ .name }}
labels: {{- include "kvd.labels" .root | nindent 2 }}
annotations:
  helm.sh/hook: {{ .events }}
  helm.sh/hook-weight: {{ quote .weight }}
  helm.sh/hook-delete-policy: before-hook-creation
{{- end }}

{{- define "kvd.job" -}}
apiVersion: batch/v1
kind: Job
metadata: {{- include "kvd.hook" . | nindent 2 }}
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 86400
  activeDeadlineSeconds: {{ .seconds }}
  template:
    {{- with .root }}
    metadata:
      labels: {{- include "kvd.podLabels"
          (dict "Values" .Values "Release" .Release "suffix" "-hook") | nindent 8 }}
    spec:
      {{- include "kvd.pod" . | nindent 6 }}
      restartPolicy: Never
      automountServiceAccountToken: false
      # Only removals read the secrets, which the same change may have yet to create.
      volumes: {{- include "kvd.joinVolumes" (dict "Values" .Values "optional" true) | nindent 8 }}
      containers:
        - name: hook
          {{- include "kvd.image" . | nindent 10 }}
          {{- include "kvd.script" . | nindent 10 }}
          args: {{ toJson $.args }}
          envFrom:
            {{- if ne (include "kvd.fullname" .) .Release.Name }}
            # That of a cluster with the name of the release, or any of a parent chart.
            - {prefix: PLAIN_, configMapRef: {name: {{ quote .Release.Name }}, optional: true}}
            {{- end }}
            - configMapRef: {name: {{ include "kvd.nameRecord" . }}, optional: true}
            - configMapRef: {name: {{ include "kvd.fullname" . | quote }}, optional: true}
            - configMapRef: {name: {{ include "kvd.fullname" . }}-founded, optional: true}
            - configMapRef: {name: {{ include "kvd.fullname" . }}-rolled-back, optional: true}
          env:
            - {name: RELEASE, value: {{ include "kvd.fullname" . | quote }}}
            - {name: NAMESPACE, value: {{ quote .Release.Namespace }}}
            - {name: CHART, value: {{ quote .Chart.Name }}}
            - {name: CLUSTER_DOMAIN, value: {{ quote .Values.clusterDomain }}}
            - {name: PEER_LISTENERS, value: {{ include "kvd.peerListeners" . | quote }}}
            - {name: ETCD_JOIN, value: {{ include "kvd.endpoints" . | quote }}}
            {{- include "kvd.joinVariables" . | nindent 12 }}
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 512Mi}
          volumeMounts: {{- include "kvd.joinMounts" . | nindent 12 }}
    {{- end }}
{{- end }}

{{- $founding := include "kvd.founding" . | fromJson }}
{{- $permits := ne $founding.permit "0" }}
{{- $before := "pre-install,pre-upgrade,pre-rollback" }}
{{- $after := "post-install,post-upgrade" }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "kvd.hook" (dict "root" . "name" "plan" "events" $before "weight" 0)
    | nindent 2 }}
data:
  # Keeps a pod that is about to go from joining again.
  KVD_KEEP_MEMBERS: {{ int .Values.members | quote }}
  KVD_KEEP_REPLICAS: {{ int .Values.replicas | quote }}
  # For an installation that finds the volumes of this one.
  {{- include "kvd.sizes" . | nindent 2 }}
  KVD_RESTORED: {{ and (include "kvd.restoreSource" .) (include "kvd.token" .) | quote }}
  KVD_BEGUN: {{ quote $founding.permit }}
---
{{- /* Both exceptions have the revision's number, so a later rollback does not inherit them. */}}
{{- $restores := ternary "0" $founding.number (empty $founding.restore) }}
{{- $overrides := ternary "0" (ternary $founding.number "always" $founding.online)
    (empty .Values.allowUnreadyVoters) }}
# Its time is less than Helm's, so that it removes nobody after Helm has given up. Before an
# installation it shows that the image runs, unless a parent chart has yet to create its account.
{{ include "kvd.job" (dict "root" . "name" "shrink" "weight" 1 "seconds" 240
    "events" (ternary $before "pre-upgrade,pre-rollback" .Chart.IsRoot)
    "args" (list "prepare" (toString (int .Values.members)) (toString (int .Values.replicas))
    $restores $overrides (ternary "0" $founding.permit $founding.online))) }}
{{- if and $founding.online $permits }}
---
{{ include "kvd.job" (dict "root" . "name" "founded" "events" $after "weight" -1
    "seconds" 86400 "args" (list "await_founders")) }}
---
# For a rollback to this revision after it has failed. NAME-founded must never be lowered.
apiVersion: v1
kind: ConfigMap
metadata: {{- include "kvd.hook" (dict "root" . "name" "rolled-back" "events" "pre-rollback"
    "weight" 2) | nindent 2 }}
data:
  KVD_ROLLED_BACK: {{ quote $founding.number }}
{{- end }}
{{- /* kubectl applies hooks at once, which would end a founding before it has begun. */}}
{{- if or $founding.online (not $permits) }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "kvd.hook" (dict "root" . "name" "founded" "weight" 0
    "events" (ternary $after $before $founding.online)) | nindent 2 }}
data:
  KVD_FOUNDED: {{ quote $founding.number }}
{{- end }}
