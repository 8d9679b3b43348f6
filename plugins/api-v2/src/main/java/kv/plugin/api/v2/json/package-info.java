/// Writes the JSON of the v2 API with the same bytes as etcd, and parses it.
///
/// Read [GoJson], then [EventJson]. The latter defines the format of events in responses, and
/// also in the stored keys.
package kv.plugin.api.v2.json;
