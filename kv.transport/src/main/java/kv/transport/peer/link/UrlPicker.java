package kv.transport.peer.link;

import java.net.URI;
import java.util.List;

/// Selects one of a peer's URLs and keeps it until it fails. Any thread.
final class UrlPicker {

    private List<URI> urls;
    private int picked;
    private URI reached;

    UrlPicker(List<URI> urls) {
        this.urls = List.copyOf(urls);
    }

    /// Replaces the list of URLs.
    synchronized void update(List<URI> others) {
        if (!urls.equals(others)) {
            urls = List.copyOf(others);
            picked = 0;
        }
    }

    /// The URL to use for the next request.
    synchronized URI pick() {
        return urls.get(picked);
    }

    /// Called when a stream from this URL has begun.
    synchronized void reached(URI url) {
        reached = url;
    }

    /// The URL of the newest stream. Unlike [#pick], a failed request does not change it.
    synchronized URI lastReached() {
        return reached != null && urls.contains(reached) ? reached : pick();
    }

    /// Called when this URL has failed. Selects the next one, unless another thread has already
    /// done so.
    synchronized void unreachable(URI url) {
        if (urls.get(picked).equals(url)) {
            picked = (picked + 1) % urls.size();
        }
    }
}
