/// [ConfigFileOption] fills the flags of a restore from a member's configuration file.
package kv.daemon.backup.config;
