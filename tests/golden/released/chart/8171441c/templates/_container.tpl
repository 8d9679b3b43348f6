{{/* What the pods of members and of hooks have in common. */}}
{{- define "kvd.pod" -}}
{{- with .Values.serviceAccountName -}}
serviceAccountName: {{ quote . }}
{{ end -}}
# A service named etcd would add ETCD_* variables.
enableServiceLinks: false
imagePullSecrets: {{- toYaml .Values.imagePullSecrets | nindent 2 }}
nodeSelector: {{- toYaml .Values.nodeSelector | nindent 2 }}
tolerations: {{- toYaml .Values.tolerations | nindent 2 }}
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  # Otherwise each start would open the data directory to the group.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{- define "kvd.image" -}}
image: {{ required "set image to your build of jlink/Dockerfile" .Values.image | quote }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* The arguments name a function of the script. A hook may run before any ConfigMap exists. */}}
{{- define "kvd.script" -}}
command:
  - bash
  - -c
  - | {{- .Files.Get "scripts/pod.sh" | trim | nindent 4 }}
  - pod.sh
{{- end }}

{{/* What the container of a member and that of its restore have in common. */}}
{{- define "kvd.container" -}}
{{- $backup := .Values.backup | default dict -}}
{{ include "kvd.image" . }}
envFrom:
  - configMapRef: {name: {{ quote .Release.Name }}}
  - configMapRef: {name: {{ .Release.Name }}-plan, optional: true}
  {{- with $backup.credentialsSecret }}
  - secretRef: {name: {{ quote . }}}
  {{- end }}
resources:
  requests: {cpu: {{ quote .Values.cpu }}, memory: {{ .Values.memory }}}
  # The member plans its memory by this limit.
  limits: {memory: {{ .Values.memory }}}
volumeMounts:
  - {name: data, mountPath: /var/lib/kvd}
  {{- include "kvd.joinMounts" . | nindent 2 }}
  {{- if .Values.tls.peerSecret }}
  - {name: peer-tls, mountPath: /etc/kvd/peer, readOnly: true}
  {{- end }}
  {{- if $backup.keySecret }}
  - {name: backup-key, mountPath: /etc/kvd/backup, readOnly: true}
  {{- end }}
  {{- if $backup.claimName }}
  - {name: backup, mountPath: /var/backups/kvd}
  {{- end }}
{{- end }}
