package io.leme.store.rpc.telemetry;

import io.grpc.Status;
import io.leme.store.telemetry.Labels;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/// Counts the ended calls of one method by status code. As in etcd, each code has its series from
/// the start, because `rate()` misses the first increase of a series that appears with it.
///
/// Threads: any.
final class HandledCalls {
    private final Map<Status.Code, LongAdder> counts = new EnumMap<>(Status.Code.class);
    private final String type;
    private final String service;
    private final String method;

    HandledCalls(String type, String service, String method) {
        this.type = type;
        this.service = service;
        this.method = method;
        for (Status.Code code : Status.Code.values()) {
            counts.put(code, new LongAdder());
        }
    }

    void count(Status status) {
        Objects.requireNonNull(counts.get(status.getCode())).increment();
    }

    void addTo(Map<Labels, Number> series) {
        counts.forEach((code, count) -> series.put(labels(code), count.doubleValue()));
    }

    private Labels labels(Status.Code code) {
        return Labels.of("grpc_code", CallMetrics.name(code))
                .and("grpc_method", method)
                .and("grpc_service", service)
                .and("grpc_type", type);
    }
}
