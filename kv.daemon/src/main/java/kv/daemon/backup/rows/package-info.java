/// What the tools do with an [invalid row][kv.store.schema.InvalidRow] in a snapshot.
package kv.daemon.backup.rows;
