/// A backup target with a file for each object.
package kv.plugin.backup.file;
