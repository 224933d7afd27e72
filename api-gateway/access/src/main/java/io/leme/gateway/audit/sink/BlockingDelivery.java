package io.leme.gateway.audit.sink;

import java.util.List;

/// The modes `blocking` and `blocking-strict`: the request waits until its event is stored.
///
/// @param strict whether a failure is reported to the request
record BlockingDelivery(AuditSink sink, boolean strict, LostEvents lost) implements Delivery {
    @Override
    public boolean deliver(byte[] event) {
        return lost.attempt(sink, List.of(event)) || !strict;
    }

    @Override
    public void close() {
        sink.stopRetrying();
        sink.close();
    }
}
