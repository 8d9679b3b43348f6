/// Runs a scenario under Fray in a process of its own, with or without a planted bug.
package kv.races.fray;
