/// Finds plugins. [PluginCatalog] has all calls of ServiceLoader, and opens the plugin directory.
/// [ProgramPlugins] are those that a program such as `kvd gateway` may use.
///
/// Not here: which plugin serves what (`kv.server.assembly`).
package kv.server.plugin;
