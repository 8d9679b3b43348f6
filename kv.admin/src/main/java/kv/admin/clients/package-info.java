/// The page `clients`: who uses the cluster, and the limits for users and addresses.
package kv.admin.clients;
