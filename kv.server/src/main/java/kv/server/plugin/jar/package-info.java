/// Loads the classes of installed plugins. Read [InstalledJars], which has the loading rule.
/// [PluginProxy] surrounds the calls into a plugin.
///
/// Not here: which plugins are used, and their settings (`kv.server.plugin`).
package kv.server.plugin.jar;
