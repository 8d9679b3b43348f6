/// Converts between protobuf messages and JSON, with the mapping of etcd's gateway.
///
/// [RequestReader] reads the messages in a request's body, [ResponseWriter] writes responses. The
/// mapping:
///
/// - Fields have the names of the `.proto` files. Requests may also use lowerCamelCase.
/// - Bytes are base64, 64-bit integers are decimal strings, enum values are names. Requests may
///   also use numbers for integers and enums, and base64 with the URL alphabet or without padding.
/// - Fields with their default value are omitted from responses.
/// - Unknown fields and unknown enum names are ignored. Duplicate fields, two fields of one
///   `oneof`, and values of the wrong type are errors.
///
/// Protobuf's Java library differs in the last point and writes lowerCamelCase, so requests
/// take only their syntax from a library (Gson). Responses are written by `kv.api.json`.
package kv.plugin.protocol.gateway.json;
