/// Mutation tests: PIT changes the code in one place at a time, and some test must then fail.
///
/// [kv.mutation.MutationTest] lets [kv.mutation.PitRunner] work on each [kv.mutation.MutationArea],
/// and compares the surviving mutants with the area's [kv.mutation.AcceptedSurvivors].
/// [kv.mutation.ModelTest] likewise removes each safety check of a Spin model in turn, and expects
/// a counterexample.
package kv.mutation;
