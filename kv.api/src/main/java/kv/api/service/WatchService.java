package kv.api.service;

import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;

/// `etcdserverpb.Watch`: one stream can have many watchers.
public interface WatchService {

    /// The message with which a stream ends as `UNAVAILABLE` when its login no longer counts. It
    /// has etcd's prefix, by which the proxy tells a member's answer from a lost connection.
    String LOGIN_ENDED = "etcdserver: authentication was enabled or the password was changed;"
            + " log in and watch again";

    /// Creates and cancels watchers, and sends their events (`Watch`). The stream ends when the
    /// client cancels it or disconnects, not when it half-closes it.
    RequestSink<WatchRequest> watch(CallContext call, ReplyStream<WatchResponse> reply);
}
