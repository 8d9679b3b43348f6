/// Checks of the architecture and code conventions. Each failure message states the rule, its
/// reason and what to do instead.
///
/// [Repository] finds modules, sources and class files, [Source] parses sources with javac, and
/// [Findings] collects violations. The tests are grouped by kind of rule.
///
/// An exception to a rule fails a test when nothing needs it any more. The linters are in
/// `kv.house.lint`.
///
/// These lists of exceptions are checked in that way:
///
/// - `unlinted.txt` has files that are older than the linters. A line fails when its file is gone.
/// - `ratchet.txt` has code that is older than a size limit. A line fails when the code is smaller
///   than it allows.
/// - `Ban` has classes that may make a banned call. An entry fails when no such class makes the
///   call.
/// - `ModuleGraphTest` has the dependencies that a module may have. An entry fails when the module
///   does not have it.
///
/// A file in `unlinted.txt` stays exempt when it moves and keeps its name. If the name is common,
/// such as `package-info.java`, its folder must keep its name too. Otherwise write the new path in
/// the list.
package kv.house;
