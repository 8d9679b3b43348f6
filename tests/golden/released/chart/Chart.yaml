apiVersion: v2
name: kvd
description: A cluster of kvd, a replicated key-value server that is compatible with etcd
type: application
version: 1.8.0
appVersion: "0.11.0"
kubeVersion: ">=1.25.0-0"
