/// The check of JSON and YAML that the console's editor and `kvsh edit` make before they save.
/// Start with [Syntax]. The checks build no tree of the value, so they need little memory.
package kv.client.syntax;
