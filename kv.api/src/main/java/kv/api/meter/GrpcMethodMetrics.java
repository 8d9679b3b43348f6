package kv.api.meter;

import kv.api.StatusCode;
import kv.api.spi.metrics.MetricRegistry.Counter;
import kv.api.spi.metrics.MetricRegistry.Histogram;

/// The gRPC server metrics of one method's calls. Thread-safe.
///
/// @param startedCalls number of calls that have started
/// @param messagesReceived number of request messages
/// @param messagesSent number of response messages
/// @param handledByStatus number of calls that have ended, indexed by the number of their status
///     code
/// @param handlingSeconds durations of the calls
/// @param receivedBytes size of the requests, counted for all methods together
/// @param sentBytes size of the responses, counted for all methods together
public record GrpcMethodMetrics(Counter startedCalls, Counter messagesReceived,
        Counter messagesSent, Counter[] handledByStatus, Histogram handlingSeconds,
        Counter receivedBytes, Counter sentBytes) {

    private static final double NS_PER_SECOND = 1e9;

    /// Counts a request message.
    public void onMessageReceived(int sizeBytes) {
        messagesReceived.increment();
        receivedBytes.add(sizeBytes);
    }

    /// Counts a response message.
    public void onMessageSent(long sizeBytes) {
        messagesSent.increment();
        sentBytes.add(sizeBytes);
    }

    /// Counts the end of a call.
    public void onCallEnd(StatusCode code, long tookNs) {
        handledByStatus[code.number()].increment();
        handlingSeconds.observe(tookNs / NS_PER_SECOND);
    }
}
