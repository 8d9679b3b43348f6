/// Gives malformed input to the parsers of kvd, with the fuzzer Jazzer.
///
/// `Targets` lists the targets. `FuzzTest` lets Jazzer mutate their seeds, and `SeedsTest` runs the
/// seeds alone, without Jazzer. A target is in `kv.fuzz.parser`, or in its parser's package if that
/// parser is not public.
///
/// No input may choose an address to connect to. So clusters and issuers are stand-ins in this
/// process.
package kv.fuzz;
