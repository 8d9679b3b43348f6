/// JMH benchmarks of single components.
///
/// [kv.bench.micro.MicroCommand] runs them. Each class `…Benchmark` measures one component. They
/// help to explain results of `production`, but do not replace it.
package kv.bench.micro;
