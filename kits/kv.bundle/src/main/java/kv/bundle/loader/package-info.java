/// Loads kvd and its libraries from the jars inside this module. Start with [BundleLoader]; the
/// module's POM says which jars those are.
///
/// `kv.junit` uses the loader too. This is not public API.
package kv.bundle.loader;
