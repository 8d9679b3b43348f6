{{/* What the container of a member and that of its restore have in common. */}}
{{- define "kvd.container" -}}
{{- $backup := .Values.backup | default dict -}}
image: {{ required "set image to your build of jlink/Dockerfile" .Values.image | quote }}
envFrom:
  - configMapRef: {name: {{ quote .Release.Name }}}
  {{- with $backup.credentialsSecret }}
  - secretRef: {name: {{ quote . }}}
  {{- end }}
resources:
  requests: {cpu: {{ quote .Values.cpu }}, memory: {{ .Values.memory }}}
  # The member plans its memory by this limit.
  limits: {memory: {{ .Values.memory }}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
volumeMounts:
  - {name: data, mountPath: /var/lib/kvd}
  {{- if .Values.tls.clientSecret }}
  - {name: client-tls, mountPath: /etc/kvd/client, readOnly: true}
  {{- end }}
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
