/// Checks of the architecture and code conventions. Each failure message states the rule, its
/// reason and what to do instead.
///
/// [Repository] finds modules, sources and class files, [Source] parses sources with javac, and
/// [Findings] collects violations. The tests are grouped by kind of rule.
///
/// An exception to a rule fails a test when nothing needs it any more. The linters are in
/// `kv.house.lint`.
package kv.house;
