package io.leme.bench.verify.store;

import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchResponse;
import java.util.List;

/// One watch at one member, with its responses in order, from the one that confirms its creation.
/// They include the progress notifications of its stream.
record WatchRecord(String member, WatchCreateRequest request, List<Delivery> deliveries) {
    record Delivery(long receivedNanos, WatchResponse response) {}

    WatchRecord {
        deliveries = List.copyOf(deliveries);
    }
}
