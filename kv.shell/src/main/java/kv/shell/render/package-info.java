/// Output formats: `simple`, `fields`, `json`, `table` and `protobuf` as in etcdctl, and `jsonl`,
/// `yaml` and `csv`.
///
/// Read [Format], which has a method for each kind of response, then its implementations. [Answer]
/// pairs a response with its endpoint. [GoText] writes bytes and quoted strings in etcdctl's form.
package kv.shell.render;
