/// The encryption of backups, around the target of any plugin.
package kv.server.plugin.backup;
