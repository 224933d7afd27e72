package io.leme.store.rpc.watch;

import io.leme.common.top.KeyGrouping;
import io.leme.common.top.TrafficKind;
import io.leme.common.top.TrafficMeter;
import io.leme.store.rpc.top.CallOrigin;
import io.leme.store.watch.EventField;
import io.leme.store.watch.WatchMessage;

/// Counts the events that one stream is sent, by their keys, while the meter is being read.
record WatchTraffic(TrafficMeter meter, CallOrigin origin) {
    void count(WatchMessage message) {
        if (meter.isCounting() && message instanceof WatchMessage.Events events) {
            for (EventField event : events.batch().fields()) {
                int weight = meter.sample(TrafficKind.WATCHES, event.length());
                if (weight > 0) {
                    String key = KeyGrouping.key(event.key().unsafeArray());
                    meter.add(TrafficKind.WATCHES, key, origin.name(), weight, event.length());
                }
            }
        }
    }
}
