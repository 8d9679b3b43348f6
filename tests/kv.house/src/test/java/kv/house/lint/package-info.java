/// Runs [Checkstyle] on Java files and [ShellCheck] on scripts, except on the [UnlintedFiles],
/// which are older than these checks. [LintTest] also shows that planted faults are found.
package kv.house.lint;
