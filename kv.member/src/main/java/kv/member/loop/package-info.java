/// The server's event loops, the threads that run them, and the queues between them.
///
/// Read [Loop], then [LoopThread], which runs loops on its own thread, and [Mailbox], the input
/// queue of a loop. [Outbox] passes responses to the event loops of the connections, in batches.
/// Loops can move to another thread; [LoopCall] then wakes the right one. [FairQueue] orders
/// the work of clients when there is too much of it. [Periodic] starts a task at an interval.
///
/// All time comes from [Clock], so a simulation can run the same loops step by step with simulated
/// time.
package kv.member.loop;
