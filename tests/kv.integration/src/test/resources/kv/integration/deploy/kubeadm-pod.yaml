# kubeadm's static pod, without its annotations and the times of its probes.
apiVersion: v1
kind: Pod
metadata: {name: etcd, namespace: kube-system, labels: {component: etcd, tier: control-plane}}
spec:
  hostNetwork: true
  priorityClassName: system-node-critical
  securityContext: {seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: etcd
      image: registry.example.org/kvd/etcd:3.7.99-kvd.0.11.0
      command:
        - etcd
        - --name=node1
        - --data-dir=/var/lib/etcd
        - --memory-limit=2g
        - --tls-provider=boringssl
        - --listen-client-urls=https://127.0.0.1:2379,https://10.0.0.1:2379
        - --advertise-client-urls=https://10.0.0.1:2379
        - --listen-peer-urls=https://10.0.0.1:2380
        - --initial-advertise-peer-urls=https://10.0.0.1:2380
        - --initial-cluster=node1=https://10.0.0.1:2380
        - --listen-metrics-urls=http://127.0.0.1:2381
        - --client-cert-auth=true
        - --cert-file=/etc/kubernetes/pki/etcd/server.crt
        - --key-file=/etc/kubernetes/pki/etcd/server.key
        - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
        - --peer-client-cert-auth=true
        - --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt
        - --peer-key-file=/etc/kubernetes/pki/etcd/peer.key
        - --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
        - --feature-gates=InitialCorruptCheck=true
        - --snapshot-count=10000
        - --watch-progress-notify-interval=5s
      startupProbe: {httpGet: {host: 127.0.0.1, port: 2381, path: /readyz}}
      readinessProbe: {httpGet: {host: 127.0.0.1, port: 2381, path: /readyz}}
      livenessProbe: {httpGet: {host: 127.0.0.1, port: 2381, path: /livez}}
      resources: {requests: {cpu: 100m, memory: 100Mi}}
      volumeMounts:
        - {name: etcd-data, mountPath: /var/lib/etcd}
        - {name: etcd-certs, mountPath: /etc/kubernetes/pki/etcd}
  volumes:
    - {name: etcd-data, hostPath: {path: /var/lib/etcd, type: DirectoryOrCreate}}
    - {name: etcd-certs, hostPath: {path: /etc/kubernetes/pki/etcd, type: DirectoryOrCreate}}
