{{/* What the pods of members and of hooks have in common. */}}
{{- define "kvd.pod" -}}
{{- /* allowUnreadyVoters is as old as the contexts, so it shows that a user has cleared them. */}}
{{- if not (or (.Values.securityContext).capabilities (hasKey .Values "allowUnreadyVoters")) }}
  {{- fail (print "the reused values are from kvd 0.4.0 or earlier, and lack the security"
      " contexts: upgrade once with --reset-then-reuse-values") }}
{{- end -}}
{{- with .Values.serviceAccountName -}}
serviceAccountName: {{ quote . }}
{{ end -}}
{{- with .Values.priorityClassName -}}
priorityClassName: {{ quote . }}
{{ end -}}
# A service named etcd would add ETCD_* variables.
enableServiceLinks: false
imagePullSecrets: {{- toYaml .Values.imagePullSecrets | nindent 2 }}
nodeSelector: {{- toYaml .Values.nodeSelector | nindent 2 }}
tolerations: {{- toYaml .Values.tolerations | nindent 2 }}
securityContext: {{- toYaml (.Values.podSecurityContext | default dict) | nindent 2 }}
{{- end }}

{{- define "kvd.image" -}}
image: {{ required "set image to your build of jlink/Dockerfile" .Values.image | quote }}
securityContext: {{- toYaml (.Values.securityContext | default dict) | nindent 2 }}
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
{{ include "kvd.script" . }}
envFrom:
  - configMapRef: {name: {{ include "kvd.fullname" . }}-plan, optional: true}
  - configMapRef: {name: {{ include "kvd.fullname" . }}-founded, optional: true}
  - configMapRef: {name: {{ include "kvd.fullname" . }}-rolled-back, optional: true}
  # After the markers, so that they override nothing.
  - configMapRef: {name: {{ include "kvd.fullname" . | quote }}}
  {{- with $backup.credentialsSecret }}
  - secretRef: {name: {{ quote . }}}
  {{- end }}
resources:
  requests: {cpu: {{ quote .Values.cpu }}, memory: {{ .Values.memory }}}
  # The member plans its memory by this limit.
  limits: {memory: {{ .Values.memory }}}
volumeMounts:
  - {name: tmp, mountPath: /tmp}
  - {name: data, mountPath: /var/lib/kvd}
  {{- include "kvd.joinMounts" . | nindent 2 }}
  {{- if .Values.tls.peerSecret }}
  - {name: peer-tls, mountPath: /etc/kvd/peer, readOnly: true}
  {{- end }}
  {{- if (.Values.auth).rootPasswordSecret }}
  - {name: root-password, mountPath: /etc/kvd/root, readOnly: true}
  {{- end }}
  {{- if .snapshotClaim }}
  - {name: snapshot, mountPath: /snapshot, readOnly: true}
  {{- end }}
  {{- if $backup.keySecret }}
  - {name: backup-key, mountPath: /etc/kvd/backup, readOnly: true}
  {{- end }}
  {{- if $backup.claimName }}
  - {name: backup, mountPath: /var/backups/kvd}
  {{- end }}
  {{- range .Values.extraVolumeMounts }}
  - {{ toJson . }}
  {{- end }}
env:
  - name: POD_NAME
    valueFrom:
      fieldRef: {fieldPath: metadata.name}
  - {name: RELEASE, value: {{ include "kvd.fullname" . | quote }}}
  {{- include "kvd.joinVariables" . | nindent 2 }}
  {{- if .Values.tls.clientSecret }}
  # For kvsh and etcdctl in the container.
  - {name: ETCDCTL_ENDPOINTS, value: "https://$(POD_NAME).{{ include "kvd.domain" . }}:2379"}
  - {name: ETCDCTL_CERT, value: /etc/kvd/client/tls.crt}
  - {name: ETCDCTL_KEY, value: /etc/kvd/client/tls.key}
  - {name: ETCDCTL_CACERT, value: /etc/kvd/client/ca.crt}
  {{- end }}
  {{- range .Values.extraEnv }}
  - {{ toJson . }}
  {{- end }}
{{- end }}
