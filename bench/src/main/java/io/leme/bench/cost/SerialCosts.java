package io.leme.bench.cost;

import io.leme.testbed.report.Spread;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/// The processor time per put of each serial thread under one load.
public final class SerialCosts {
    private final String load;
    private final Map<SerialThread, Double> micros = new EnumMap<>(SerialThread.class);

    SerialCosts(String load, long puts, ThreadTimes members, ThreadTimes gateway) {
        this.load = load;
        for (SerialThread thread : SerialThread.values()) {
            thread.nanos(members, gateway)
                    .ifPresent(nanos -> micros.put(thread, nanos / 1e3 / puts));
        }
    }

    Map<SerialThread, Double> micros() {
        return Map.copyOf(micros);
    }

    /// A column of a table, which ends with the rate at which the narrowest thread never rests.
    public Map<String, String> cells() {
        Map<String, String> cells = new LinkedHashMap<>(Map.of("serial thread, us per put", load));
        for (SerialThread thread : SerialThread.values()) {
            cells.put(thread.label(), Spread.format(micros.getOrDefault(thread, Double.NaN)));
        }
        micros.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .ifPresent(narrowest -> {
                    cells.put("narrowest", narrowest.getKey().label());
                    cells.put("  allows, puts/s", Spread.format(1e6 / narrowest.getValue()));
                });
        return cells;
    }
}
