package io.leme.gateway.server;

import io.leme.client.LemeClient;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.config.HistoryRetention;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.storage.etcd.Compactor;
import io.leme.gateway.storage.etcd.ReadWindow;
import io.leme.gateway.storage.etcd.RetainingCompactor;
import io.leme.machinery.workqueue.PeriodicTask;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Starts the compaction of the gateway's stores. Only the main store keeps a history.
public final class StoreCompaction {

    /// For a gateway that serves the history, and leaves the compaction to others.
    private static final Duration WINDOW_REFRESH = Duration.ofMinutes(1);

    private StoreCompaction() {}

    /// @param clients of all stores, by their endpoints
    /// @param window of the main store
    /// @param afterRecording see [Compactor#start]
    /// @param closer receives what is started
    public static void start(
            ServerSettings settings,
            Map<List<String>, LemeClient> clients,
            ReadWindow window,
            Runnable afterRecording,
            Closer closer,
            InstantSource clock) {
        LemeClient main = Objects.requireNonNull(clients.get(settings.store().endpoints()));
        HistoryRetention retention = settings.storage().history();
        Duration interval = settings.storage().compactionInterval();
        if (!settings.api().activity().maintains() || !interval.isPositive()) {
            if (retention.isOn()) {

                closer.add(
                        PeriodicTask.start(
                                "read-window", WINDOW_REFRESH, () -> window.refresh(main.kv())));
            }
            return;
        }
        closer.add(
                retention.isOn()
                        ? RetainingCompactor.start(
                                main, window, retention, interval, afterRecording, clock)
                        : Compactor.start(main.kv(), window, interval, afterRecording));
        clients.values().stream()
                .filter(each -> !each.equals(main))
                .forEach(each ->
                        closer.add(
                                Compactor.start(
                                        each.kv(), new ReadWindow(), interval, afterRecording)));
    }
}
