/// One scenario for each hand-off between threads, with the bugs that the scenario must find.
///
/// Keep a scenario small: each further step makes a given order of steps less likely. Time passes
/// only when a scenario says so, because a timeout would repair a lost wake-up.
package kv.races.scenario;
