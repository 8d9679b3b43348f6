/// The parts of a member's memory that plugins share with it.
///
/// A protocol or HTTP handler gets [ClientMemory] when it is created, and counts what it holds for
/// clients in its [MemoryBudget]s. A storage engine gets its sizes in `StorageOptions`.
/// [Holdings] keep one client from taking all connections, watchers or leases, and [Refusals] tell
/// the member when clients get none.
///
/// A member's shares hold these bytes:
///
/// - `requests`: a whole request from when its length is known until its response begins. It counts
///   with twice its size, or three times over HTTP; a compressed one with its real size.
/// - `unread`: what HTTP/2 clients send before they are asked, until the request has memory. That
///   is the initial window of each waiting stream, which is a 512th of this share, from 8 KB to
///   1 MB.
/// - `proposals`: the log entry of a write, until it is applied.
/// - `responses`: a response or its next part before it is read, with twice its size, or eight
///   times as JSON. Then what is not yet sent, until the socket has taken it.
///
/// A write whose response has pairs waits for their memory before it is proposed. Each connection
/// may also hold up to 16 KB in each share, and one read of 64 KB, that are not counted.
///
/// The response to a range or a deletion is read while it is sent and takes one or two megabytes,
/// whatever its size; it is not compressed. A sorted one takes up to a quarter of `responses`, and
/// 4 MB more if it is sorted by value. It is sorted 2,000 keys for each megabyte of that share at a
/// time, each time with a pass over the range.
package kv.api.spi.memory;
