/// What the operating system gives to the process: [OpenFiles] has the limit of descriptors and its
/// division, and [Shortage] recognises the errors that say that something is lacking.
///
/// Not public API: only kvd's own modules use it.
package kv.api.process;
