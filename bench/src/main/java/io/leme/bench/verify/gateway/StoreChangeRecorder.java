package io.leme.bench.verify.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.bench.verify.gateway.GatewayHistory.Committed;
import io.leme.client.LemeClient;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/// Records the changes of the campaign's objects by watching the store directly.
final class StoreChangeRecorder implements AutoCloseable {
    private static final String ROOT = "/registry/";
    private static final String CONFIG_MAPS =
            ROOT + "configmaps/" + ConfigMapClient.NAMESPACE + "/";
    private static final String SERVICES = ROOT + "services/specs/";
    private static final String PODS = ROOT + "pods/" + ScarcityClient.NAMESPACE + "/";
    private static final String END = ROOT + "end-of-round";

    private final LemeClient store;
    private final List<StoredChange<ConfigMapState>> configMaps = new ArrayList<>();
    private final List<StoredChange<Set<String>>> services = new ArrayList<>();
    private final List<StoredChange<Integer>> pods = new ArrayList<>();
    private final CompletableFuture<Committed> committed = new CompletableFuture<>();
    private volatile long recordedRevision;

    StoreChangeRecorder(List<URI> members) {
        store =
                LemeClient.builder()
                        .endpoints(members.stream().map(URI::toString).toArray(String[]::new))
                        .build();
        KeyRange keys = KeyRange.prefix(ByteSequence.utf8(ROOT));
        var _ =
                store.watches()
                        .watch(WatchRequest.of(keys).withStartRevision(1), new ChangeListener());
    }

    /// The revision up to which the store may be compacted.
    long recordedRevision() {
        return recordedRevision;
    }

    /// All changes up to now.
    ///
    /// @throws IOException if the store does not deliver them in time
    Committed finish(Duration bound) throws IOException, InterruptedException {
        Polling.until(bound, this::markEnd);
        try {
            return committed.get(bound.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException failure) {
            throw new IOException("the changes of the store can't be read", failure);
        }
    }

    private boolean markEnd() {
        try {
            store.kv().put(ByteSequence.utf8(END), ByteSequence.utf8("{}"));
            return true;
        } catch (StoreException _) {
            return false;
        }
    }

    private void record(WatchEvent event) {
        String key = event.kv().key().toUtf8();
        recordedRevision = event.kv().modRevision();
        if (key.startsWith(CONFIG_MAPS)) {
            configMaps.add(
                    change(
                            event,
                            CONFIG_MAPS,
                            object -> ConfigMapState.of(object, event.kv().modRevision())));
        } else if (key.startsWith(SERVICES)) {
            services.add(change(event, SERVICES, StoreChangeRecorder::allocatedValues));
        } else if (key.startsWith(PODS)) {
            pods.add(
                    change(
                            event,
                            PODS,
                            pod -> pod.at("/spec/containers/0/resources/requests/cpu").asInt()));
        } else if (key.equals(END)) {
            committed.complete(
                    new Committed(
                            List.copyOf(configMaps), List.copyOf(services), List.copyOf(pods)));
        }
    }

    private static <T> StoredChange<T> change(
            WatchEvent event, String prefix, Function<JsonNode, T> reader) {
        KeyValue kv = event.kv();
        Optional<T> state =
                event.type() == WatchEvent.Type.PUT
                        ? Optional.of(reader.apply(GatewayCaller.parse(kv.value().toUtf8())))
                        : Optional.empty();
        return new StoredChange<>(
                kv.modRevision(),
                System.nanoTime(),
                kv.key().toUtf8().substring(prefix.length()),
                state);
    }

    private static Set<String> allocatedValues(JsonNode service) {
        Set<String> values = new TreeSet<>(service.path("spec").findValuesAsText("nodePort"));
        values.add(service.at("/spec/clusterIP").asText());
        return values;
    }

    @Override
    public void close() {
        store.close();
    }

    /// The client makes one call at a time.
    private final class ChangeListener implements WatchListener {
        @Override
        public void onEvents(WatchBatch batch) {
            batch.events().forEach(StoreChangeRecorder.this::record);
        }

        @Override
        public void onCompacted(long compactRevision) {
            committed.completeExceptionally(new IOException("compacted up to " + compactRevision));
        }

        @Override
        public void onError(StoreException error) {
            committed.completeExceptionally(error);
        }
    }
}
