package kv.admin.cluster;

import kv.client.cluster.Topic;

/// Where a warning leads.
///
/// @param page the name of the page on which to act
/// @param manual its section of the manual, below `/manual/`
public record Links(String page, String manual) {

    /// The links of a topic.
    public static Links of(Topic topic) {
        return new Links(topic.page(), topic.manual());
    }
}
