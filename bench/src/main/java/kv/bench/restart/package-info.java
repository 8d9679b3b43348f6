/// Measures how fast a member serves in the first seconds after its restart.
package kv.bench.restart;
