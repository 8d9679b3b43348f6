/// What the operating system gives to the process: [OpenFiles] has the limit of descriptors and its
/// division, [Shortage] recognises the errors that say that something is lacking, and
/// [LibraryConflict] those of a program whose libraries do not fit.
///
/// Not public API: only kvd's own modules use it.
package kv.api.process;
