/// The target of the continuous backup, its faults, and restores from it.
package kv.simulation.backup;
