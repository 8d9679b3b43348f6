/// The targets whose parsers are public. The comment of each class says what its input means, and
/// what must hold for any input.
package kv.fuzz.parser;
