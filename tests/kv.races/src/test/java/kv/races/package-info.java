/// Searches for races in the production code with [Fray](https://github.com/cmu-pasta/fray).
///
/// Fray runs one thread at a time, and chooses the next thread at each lock, volatile field and
/// atomic operation. A *schedule* is one run of a scenario with such choices. A schedule fails if a
/// thread throws, or if all threads wait, which is how a lost wake-up shows.
///
/// Under Fray, each thread sees all earlier writes. So Fray cannot find a missing memory fence.
package kv.races;
