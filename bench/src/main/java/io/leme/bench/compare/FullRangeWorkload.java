package io.leme.bench.compare;

import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.Figure;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RangeStreamResponse;
import java.util.Iterator;

/// Workload of reads of all keys, with large values. The first response is read completely and its
/// keys are counted; later ones must have the same size, in one message or in several.
final class FullRangeWorkload implements Workload {
    private static final int VALUE_BYTES = 1024;

    private final Connections connections;
    private final KeyGenerator keys;
    private final ResponseForm responseForm;
    private long responseBytes;

    enum ResponseForm {
        ONE_MESSAGE,
        STREAM
    }

    FullRangeWorkload(Connections connections, int count, ResponseForm responseForm) {
        this.connections = connections;
        this.responseForm = responseForm;
        this.keys = new KeyGenerator("range/", count, VALUE_BYTES);
    }

    @Override
    public void prepare() throws InterruptedException {
        Loads.putAll(connections, keys);
        RangeResponse answer =
                KVGrpc.newBlockingStub(connections.get(0)).range(Loads.all(keys).build());
        if (answer.getKvsCount() != keys.count()) {
            throw new IllegalStateException(
                    "a range of %d keys, not %d".formatted(answer.getKvsCount(), keys.count()));
        }
        responseBytes = answer.getSerializedSize();
        if (responseForm == ResponseForm.STREAM) {
            requireAllKeysInStream();
        }
    }

    private void requireAllKeysInStream() {
        Iterator<RangeStreamResponse> responses =
                KVGrpc.newBlockingStub(connections.get(0)).rangeStream(Loads.all(keys).build());
        int found = 0;
        while (responses.hasNext()) {
            found += responses.next().getRangeResponse().getKvsCount();
        }
        if (found != keys.count()) {
            throw new IllegalStateException(
                    "a stream of %d keys, not %d".formatted(found, keys.count()));
        }
    }

    @Override
    public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
            throws InterruptedException {
        Load load =
                switch (responseForm) {
                    case ONE_MESSAGE -> Loads.fullRange(connections, keys, responseBytes);
                    case STREAM -> Loads.fullRangeStream(connections, keys, responseBytes);
                };
        Measurement measurement = new LoadDriver(load, pace, phases).run(meter);
        return RunResult.of(measurement)
                .with(Figure.BYTES, measurement.perSecond() * responseBytes / 1e6);
    }
}
