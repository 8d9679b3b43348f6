{{- /* Whoever reaches a peer port without TLS needs neither a password nor a certificate. */}}
{{- $protected := or (.Values.auth).rootPasswordSecret .Values.tls.clientSecret }}
{{- if and $protected (contains "http://" (include "kvd.peerListeners" .)) }}
{{- $instance := dict "app.kubernetes.io/instance" (include "kvd.fullname" .) }}
{{- $names := list "kvd" "kvd-replica" }}
{{- $name := dict "key" "app.kubernetes.io/name" "operator" "In" "values" $names }}
{{- $members := dict "matchLabels" $instance "matchExpressions" (list $name) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kvd.fullname" . | quote }}
  labels: {{- include "kvd.labels" . | nindent 4 }}
spec:
  podSelector: {{ toJson $members }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {{ toJson $members }}
    # All ports but that for peers. A network without ranges uses only their first ports.
    - ports:
        - {protocol: TCP, port: 1, endPort: 2378}
        - {protocol: TCP, port: 2379}
        - {protocol: TCP, port: 2381, endPort: 65535}
      {{- with (.Values.networkPolicy).clients }}
      from:
        - podSelector:
            matchLabels: {{ merge (dict "app.kubernetes.io/name" "kvd-hook") $instance | toJson }}
        {{- range . }}
        - {{ toJson . }}
        {{- end }}
      {{- end }}
{{- end }}
