/// The browser console: a web server with pages about a cluster.
///
/// [AdminConsoleProvider] starts an [AdminConsole] in a member, and [ConsoleProgram] in a process
/// of its own. To add a page, read [kv.admin.frame]. The web server is in `kv.admin.web`, its
/// protection in `kv.admin.guard`. Each page has a package of its own, and its files are in the
/// resources next to it.
package kv.admin;
