/// Loads kvd from the jars inside this module. `kv.junit` uses it too. This is not public API.
package kv.bundle.loader;
