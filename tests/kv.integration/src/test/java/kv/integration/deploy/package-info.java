/// Tests of the container and of the files in `jlink/deploy`. They need no container engine: a
/// [kv.integration.deploy.Node] runs the commands of the manifests in Linux namespaces.
///
/// `ContainerIT` and `ChartIT` run the commands of the Dockerfile, the Compose file, the chart and
/// kubeadm's pod, with a read-only root and a name server of their own. `LostDisksIT` restores the
/// chart's cluster in the same way, and `ChartResizeIT` changes its size and upgrades the chart of
/// 0.3. They require that no acknowledged write is lost, and print the time of each step.
/// `ChartHooksIT` runs Helm against a kube-apiserver, and sets the results of the Jobs itself.
package kv.integration.deploy;
