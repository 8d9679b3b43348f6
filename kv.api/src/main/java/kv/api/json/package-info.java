/// Writes JSON for the gateway, the v2 API and kvsh: [kv.api.json.JsonOutput] has the syntax, and
/// [kv.api.json.MessageJson] etcd's forms of messages. JSON is read with Gson.
///
/// The package is exported only to kvd's own modules.
package kv.api.json;
