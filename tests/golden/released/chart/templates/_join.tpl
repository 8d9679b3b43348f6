{{- define "kvd.rootPasswordKey" -}}
{{ (.Values.auth).rootPasswordKey | default "password" }}
{{- end }}

{{/* The secret with the password for joins: that of root, unless "join" names credentials. */}}
{{- define "kvd.loginSecret" -}}
{{- $join := .Values.join | default dict }}
{{- or $join.passwordSecret (and (not $join.certSecret) (.Values.auth).rootPasswordSecret) "" }}
{{- end }}

{{/*
The credentials with which pods change the members. They are variables and not flags, so that the
script can withhold them.
*/}}
{{- define "kvd.joinVariables" -}}
{{- $join := .Values.join | default dict }}
{{- if .Values.tls.clientSecret }}
{{- $folder := ternary "client" "join" (empty $join.certSecret) }}
- {name: ETCD_JOIN_CACERT, value: /etc/kvd/client/ca.crt}
- {name: ETCD_JOIN_CERT, value: /etc/kvd/{{ $folder }}/tls.crt}
- {name: ETCD_JOIN_KEY, value: /etc/kvd/{{ $folder }}/tls.key}
{{- else if $join.certSecret }}
{{- fail "join.certSecret needs tls.clientSecret" }}
{{- end }}
{{- if $join.passwordSecret }}
- {name: ETCD_JOIN_USER, value: {{ $join.user | default "root" | quote }}}
- {name: ETCD_JOIN_PASSWORD_FILE, value: /etc/kvd/login/password}
{{- else if include "kvd.loginSecret" . }}
- {name: ETCD_JOIN_USER, value: root}
- {name: ETCD_JOIN_PASSWORD_FILE, value: /etc/kvd/login/{{ include "kvd.rootPasswordKey" . }}}
{{- end }}
{{- end }}

{{- define "kvd.joinMounts" -}}
{{- if .Values.tls.clientSecret }}
- {name: client-tls, mountPath: /etc/kvd/client, readOnly: true}
{{- end }}
{{- if (.Values.join).certSecret }}
- {name: join-tls, mountPath: /etc/kvd/join, readOnly: true}
{{- end }}
{{- if include "kvd.loginSecret" . }}
- {name: login, mountPath: /etc/kvd/login, readOnly: true}
{{- end }}
{{- end }}

{{- define "kvd.joinVolumes" -}}
{{- range $name, $secret := dict "client-tls" .Values.tls.clientSecret
    "join-tls" (.Values.join).certSecret "login" (include "kvd.loginSecret" .) }}
{{- with $secret }}
- name: {{ $name }}
  secret: {secretName: {{ quote . }}, defaultMode: 0440{{ if $.optional }}, optional: true{{ end }}}
{{- end }}
{{- end }}
{{- end }}
