/// The server's event loops, the threads that run them, and the queues between them.
///
/// Read [Loop], then [LoopThread], which runs loops on its own thread, and [Mailbox], the input
/// queue of a loop. [Outbox] passes responses to the event loops of the connections, in batches.
/// Loops can move to another thread; [LoopCall] then wakes the right one. [FairQueue] orders
/// the work of clients when there is too much of it. [PeriodicLoop] starts a task at an interval.
/// [RequestOverlap] paces batches of requests to another member. [YieldingLoop] lets the other
/// loops of a thread go before one that blocks.
///
/// All time comes from [Clock], so a simulation can run the same loops step by step with simulated
/// time.
///
/// Clients share a member by these rules. Work that need not wait passes none of the queues.
///
/// - An event loop returns to its sockets after 0.25 ms of tasks. An HTTP/2 connection reads and
///   writes 256 KiB at a time.
/// - The streams of an HTTP/2 connection send a frame each in turn. About 512 KiB wait for the
///   network, the system's buffer included (on Linux), so little is ahead of an event.
/// - Connections take turns for the memory of requests and responses. An eighth is kept for small
///   ones, and those of up to 4 KiB need none.
/// - The threads for reads are shared by the time that reads take. Each kind has a spare thread for
///   a client with no read there.
/// - Proposals of up to 4 KiB and the member's own never wait. Larger ones share by size a window
///   that bounds each sync and each append. It has 1 MiB: more behind a long delay, and less on a
///   thin link.
/// - While the storage engine is two and a half batches behind, large proposals wait, and the rest
///   of the third batch is left for small ones. A window of large ones still starts twice a second.
package kv.member.loop;
