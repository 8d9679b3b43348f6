/// Finds plugins, and gives each its context. Read [PluginCatalog] first. [PluginRules] says which
/// plugins may be used at all, and [PluginSelection] which ones a server uses with its flags.
/// [ProgramPlugins] are those that a program such as `kvd gateway` may use.
///
/// Not here: class loaders (`kv.server.plugin.jar`), and which port serves what
/// (`kv.server.assembly`).
package kv.server.plugin;
