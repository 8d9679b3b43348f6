/// Tests of a cluster with a standby at a second site. [SecondSitePageIT] follows the guide, on a
/// [SiteNetwork] and with the clients of [KubernetesClients].
package kv.integration.site;
