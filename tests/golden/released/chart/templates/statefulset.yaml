{{- range $suffix := splitList "," (include "kvd.suffixes" .) }}
{{- with dict "Values" $.Values "Release" $.Release "Files" $.Files "suffix" $suffix }}
{{- $client := include "kvd.scheme" .Values.tls.clientSecret }}
{{- $peer := include "kvd.scheme" .Values.tls.peerSecret }}
{{- $host := printf "$(POD_NAME).%s" (include "kvd.domain" .) }}
{{- $backup := .Values.backup | default dict }}
{{- $snapshot := .Values.snapshot | default dict }}
{{- $snapshotClaim := and (not $suffix) $snapshot.file $snapshot.claimName }}
{{- if and (hasPrefix "file:" ($backup.url | default "")) (not $backup.claimName) }}
{{- fail "a backup in a directory needs a volume: set backup.claimName" }}
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "kvd.name" . | quote }}
  labels: {{- include "kvd.labels" . | nindent 4 }}
spec:
  serviceName: {{ include "kvd.name" . }}-peers
  replicas: {{ if $suffix }}{{ .Values.replicas }}{{ else }}{{ .Values.members }}{{ end }}
  # No member becomes ready alone. Updates still replace one at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "kvd.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "kvd.podLabels" . | nindent 8 }}
      annotations: {{- toYaml .Values.podAnnotations | nindent 8 }}
    spec:
      {{- include "kvd.pod" . | nindent 6 }}
      automountServiceAccountToken: {{ default false .Values.automountServiceAccountToken }}
      affinity:
        {{- if .Values.affinity }}
        {{- toYaml .Values.affinity | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- include "kvd.selector" . | nindent 20 }}
        {{- end }}
      {{- $own := dict "labelSelector" (dict "matchLabels" (include "kvd.selector" . | fromYaml)) }}
      topologySpreadConstraints:
        {{- range .Values.topologySpreadConstraints }}
        - {{ ternary . (merge (deepCopy .) $own) (hasKey . "labelSelector") | toJson }}
        {{- end }}
      initContainers:
        {{- range .Values.extraInitContainers }}
        - {{ toJson . }}
        {{- end }}
        {{- if and (include "kvd.restoreSource" .) (not $suffix) }}
        - name: restore
          {{- include "kvd.container" (merge (dict "snapshotClaim" $snapshotClaim) .) | nindent 10 }}
          args:
            - restore
            - {{ include "kvd.token" . }}
            {{- if $snapshot.file }}
            - snapshot
            - {{ print (ternary "" "/snapshot/" (empty $snapshotClaim)) $snapshot.file | quote }}
            {{- else }}
            - backup
            - {{ required "a restore needs backup.url" $backup.url | quote }}
            {{- end }}
            - --once
            - --name=$(POD_NAME)
            - --data-dir=/var/lib/kvd/data
            - --initial-advertise-peer-urls={{ $peer }}://{{ $host }}:2380
            - --initial-cluster=$(ETCD_INITIAL_CLUSTER)
            - --initial-cluster-token={{ include "kvd.token" . }}
            {{- if and $backup.restore $backup.keySecret }}
            - --backup-key-file=/etc/kvd/backup/key
            {{- end }}
            {{- range .Values.extraArgs }}
            {{- if regexMatch "^--(storage-[a-z]+|plugin-[a-z]+|disable-plugin|wal-dir)=" . }}
            - {{ quote . }}
            {{- end }}
            {{- end }}
            {{- range splitList " " (or $backup.restore $snapshot.flags "") | compact }}
            - {{ quote . }}
            {{- end }}
        {{- end }}
      containers:
        - name: kvd
          {{- include "kvd.container" . | nindent 10 }}
          args:
            - member
            - --name=$(POD_NAME)
            # Below the volume's root, which belongs to root and may contain lost+found.
            - --data-dir=/var/lib/kvd/data
            - --listen-client-urls={{ $client }}://0.0.0.0:2379
            - --listen-peer-urls={{ $peer }}://0.0.0.0:2380
            - --listen-metrics-urls=http://0.0.0.0:2381
            - --advertise-client-urls={{ $client }}://{{ $host }}:2379
            - --initial-advertise-peer-urls={{ $peer }}://{{ $host }}:2380
            # The most replicas and one that joins, so that their number restarts no member.
            - --max-learners=17
            {{- if $suffix }}
            - --replica
            {{- end }}
            {{- if .Values.tls.clientSecret }}
            - --cert-file=/etc/kvd/client/tls.crt
            - --key-file=/etc/kvd/client/tls.key
            - --trusted-ca-file=/etc/kvd/client/ca.crt
            - --client-cert-auth
            {{- end }}
            {{- if .Values.tls.peerSecret }}
            - --peer-cert-file=/etc/kvd/peer/tls.crt
            - --peer-key-file=/etc/kvd/peer/tls.key
            - --peer-trusted-ca-file=/etc/kvd/peer/ca.crt
            - --peer-client-cert-auth
            {{- end }}
            {{- if (.Values.auth).rootPasswordSecret }}
            # Not a variable, which an older image would ignore, and then serve everybody.
            - --root-password-file=/etc/kvd/root/{{ include "kvd.rootPasswordKey" . }}
            {{- end }}
            {{- with $backup.url }}
            - {{ print "--backup-url=" . | quote }}
            {{- if $backup.keySecret }}
            - --backup-key-file=/etc/kvd/backup/key
            {{- end }}
            {{- end }}
            {{- range .Values.extraArgs }}
            - {{ quote . }}
            {{- end }}
          ports:
            - {name: client, containerPort: 2379}
            - {name: peer, containerPort: 2380}
            - {name: metrics, containerPort: 2381}
          # Six hours: without a saved key index, a start reads all stored data.
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 10800
          # Passes without a leader, because a restart would not bring one.
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 15
            failureThreshold: 8
          # Fails until a peer has connected, so that a rollout stops at a pod that is cut off.
          readinessProbe:
            httpGet: {path: "/readyz?include=peer_port", port: metrics}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 3
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- range .Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
        {{- include "kvd.joinVolumes" . | nindent 8 }}
        {{- with .Values.tls.peerSecret }}
        - name: peer-tls
          secret: {secretName: {{ quote . }}, defaultMode: 0440}
        {{- end }}
        {{- with (.Values.auth).rootPasswordSecret }}
        - name: root-password
          secret: {secretName: {{ quote . }}, defaultMode: 0440}
        {{- end }}
        {{- with $snapshotClaim }}
        - name: snapshot
          persistentVolumeClaim: {claimName: {{ quote . }}, readOnly: true}
        {{- end }}
        {{- with $backup.keySecret }}
        - name: backup-key
          secret: {secretName: {{ quote . }}, defaultMode: 0440}
        {{- end }}
        {{- with $backup.claimName }}
        - name: backup
          persistentVolumeClaim: {claimName: {{ quote . }}}
        {{- end }}
  volumeClaimTemplates:
    # The API server adds these two, so without them Argo CD would see a difference for ever.
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.storage.size }}}
{{- end }}
{{- end }}
