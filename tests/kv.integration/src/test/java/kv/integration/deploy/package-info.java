/// Tests of the container and of the files in `jlink/deploy`. They need no container engine: a
/// [kv.integration.deploy.ContainerHost] runs the commands of the manifests in Linux namespaces.
///
/// `ContainerIT` runs the commands of the Dockerfile, the Compose file and kubeadm's pod, with a
/// read-only root and a name server of their own. `ChartIT` checks what the chart renders.
/// `KubeadmIT` runs kubeadm itself, on each [kv.integration.deploy.KubeadmNode].
///
/// The chart's other tests run Helm and kubectl against Kubernetes' own API server and controllers,
/// whose pods a [kv.integration.deploy.FakeKubelet] runs. `ChartFoundingIT` installs, `ChartLifeIT`
/// changes and mends the cluster, `LostDisksIT` restores it, and `ChartUpgradeIT` upgrades the
/// released charts. The last three run under writes, and print the time of each step.
/// `ChartMoveIT` brings a cluster of etcd into the chart. `PodScriptIT` needs no controllers.
package kv.integration.deploy;
