{{- $client := include "kvd.scheme" .Values.tls.clientSecret }}
{{- $peer := include "kvd.scheme" .Values.tls.peerSecret }}
{{- $host := printf "$(POD_NAME).%s" (include "kvd.domain" .) }}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name }}
{{- if and $running (not (has (int $running.spec.replicas) (list 0 (int .Values.members)))) }}
{{- fail (printf "the cluster has %v members, and the chart cannot change that: set members=%v"
    $running.spec.replicas $running.spec.replicas) }}
{{- end }}
{{- $backup := .Values.backup | default dict }}
{{- if and (hasPrefix "file:" ($backup.url | default "")) (not $backup.claimName) }}
{{- fail "a backup in a directory needs a volume: set backup.claimName" }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ quote .Release.Name }}
  labels: {{- include "kvd.labels" . | nindent 4 }}
spec:
  serviceName: {{ .Release.Name }}-peers
  replicas: {{ .Values.members }}
  # No member becomes ready alone. Updates still replace one at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "kvd.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "kvd.labels" . | nindent 8 }}
      annotations: {{- toYaml .Values.podAnnotations | nindent 8 }}
    spec:
      {{- with .Values.serviceAccountName }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      automountServiceAccountToken: false
      # A service named etcd would add ETCD_* variables.
      enableServiceLinks: false
      imagePullSecrets: {{- toYaml .Values.imagePullSecrets | nindent 8 }}
      nodeSelector: {{- toYaml .Values.nodeSelector | nindent 8 }}
      tolerations: {{- toYaml .Values.tolerations | nindent 8 }}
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
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # Otherwise each start would open the data directory to the group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: kvd
          image: {{ required "set image to your build of jlink/Dockerfile" .Values.image | quote }}
          command: [kvd]
          args:
            - --name=$(POD_NAME)
            # Below the volume's root, which belongs to root and may contain lost+found.
            - --data-dir=/var/lib/kvd/data
            - --listen-client-urls={{ $client }}://0.0.0.0:2379
            - --listen-peer-urls={{ $peer }}://0.0.0.0:2380
            - --listen-metrics-urls=http://0.0.0.0:2381
            - --advertise-client-urls={{ $client }}://{{ $host }}:2379
            - --initial-advertise-peer-urls={{ $peer }}://{{ $host }}:2380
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
            {{- with $backup.url }}
            - {{ print "--backup-url=" . | quote }}
            {{- if $backup.keySecret }}
            - --backup-key-file=/etc/kvd/backup/key
            {{- end }}
            {{- end }}
            {{- range .Values.extraArgs }}
            - {{ quote . }}
            {{- end }}
          envFrom:
            - configMapRef: {name: {{ quote .Release.Name }}}
            {{- with $backup.credentialsSecret }}
            - secretRef: {name: {{ quote . }}}
            {{- end }}
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            {{- if .Values.tls.clientSecret }}
            # For kvsh and etcdctl in the container.
            - {name: ETCDCTL_ENDPOINTS, value: "https://{{ $host }}:2379"}
            - {name: ETCDCTL_CERT, value: /etc/kvd/client/tls.crt}
            - {name: ETCDCTL_KEY, value: /etc/kvd/client/tls.key}
            - {name: ETCDCTL_CACERT, value: /etc/kvd/client/ca.crt}
            {{- end }}
          ports:
            - {name: client, containerPort: 2379}
            - {name: peer, containerPort: 2380}
            - {name: metrics, containerPort: 2381}
          # Half an hour: after a crash, a start reads all stored data.
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 900
          # Passes without a leader, because a restart would not bring one.
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 15
            failureThreshold: 8
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 3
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
      volumes:
        {{- with .Values.tls.clientSecret }}
        - name: client-tls
          secret: {secretName: {{ quote . }}, defaultMode: 0440}
        {{- end }}
        {{- with .Values.tls.peerSecret }}
        - name: peer-tls
          secret: {secretName: {{ quote . }}, defaultMode: 0440}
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
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.storage.size }}}
