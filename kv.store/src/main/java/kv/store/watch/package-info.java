/// Watching: published changes become events, which are encoded once and shared by all watchers.
///
/// ```
/// kvd-apply    WatchFeed ─ batch ─► EventRing            one wake-up for each hub
/// event loop   WatchHub ─ batches ─► RangeIndex ─► Watcher ─► WatchStream ─► client
///              ├─ PrevValues ─► memory, else PrevReader on kvd-prev
///              └─ CatchUps ─► ring, else HistoryScan on kvd-watch
/// ```
///
/// Read [WatchFeed] first (runs on kvd-apply), then [WatchHub] (the watchers of one event loop),
/// `Delivery` (splits a batch among the watchers), [Watcher] and [WatchStream], which splits large
/// responses. When a client is too slow, the events queued for its watcher are dropped and only its
/// next revision is kept; [CatchUps] reads the missed events later. So no event is lost, and a slow
/// client does not delay others. [kv.store.watch.event] encodes events.
///
/// A watcher stays synced if a previous key-value pair is on disk. The index has the size of that
/// pair, so the response is counted and queued in its stream at once, and sent after the read. The
/// queue keeps later events and progress responses in order, and other streams do not wait.
///
/// A compaction cancels only watchers of slow clients. For all others its removal of history waits:
/// each hub shows kvd-apply the lowest revision that it needs ([WatchHistoryHolds]).
/// [ProgressReports] lets clients resume above the compacted history.
///
/// A watcher gets no event that is newer than the withdrawal of its client's right, and then ends
/// ([StreamAccess]).
///
/// Watchers are rows of a [WatcherTable], not objects. [kv.store.watch.ranges] finds them by key.
///
/// Memory limits for users' data on the heap:
/// - the newest events: `MvccOptions.watchRingBytes` ([kv.store.watch.event.EventRing]);
/// - a catch-up, with previous pairs: 8 MB or one revision ([kv.store.watch.event.HistoryScan]);
/// - the previous pairs of a new batch: 8 MB; a catch-up reads the rest
///   ([kv.store.watch.event.PrevValues]);
/// - one revision with its previous pairs: the share `events` of the heap ([WatchLimits]);
/// - responses queued for clients or the disk: 4 MB per stream, and the share `events` in total
///   ([WatchStream]).
///
/// A watcher is *synced* when it has received everything up to the revision of its event loop. One
/// that starts in the past, or whose client reads too slowly, is *behind*. Many of those catch up
/// in one scan. A client is slow when it has delayed a catch-up for a second in all. A compaction
/// refuses reads and new watchers below its revision at once. Its wait for the other watchers ends
/// after a minute, or when it hurries (`kv.member.storage.growth`).
///
/// Not here: parsing of requests, users and their logins (kv.member), and sockets.
package kv.store.watch;
