/// Whether the data of a cluster is safe: its continuous backup, and damage that members report.
package kv.client.safety;
