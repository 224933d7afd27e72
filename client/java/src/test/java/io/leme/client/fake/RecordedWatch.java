package io.leme.client.fake;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.error.StoreException;
import io.leme.client.kv.KeyValue;
import io.leme.client.watch.ListWatchListener;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchListener;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Records the calls to a watch listener as text, one line each: `put a=1@2`, `del a@3`, `progress
/// 4`, `compacted 5`, `error CODE text`, `disconnected`, `closed`, `list [a, b]@6`.
public final class RecordedWatch implements WatchListener, ListWatchListener {
    private static final long TIMEOUT_SECONDS = 240;

    private final AtomicInteger resumptions = new AtomicInteger();
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    @Override
    public void onEvents(WatchBatch batch) {
        batch.events().forEach(this::onEvent);
    }

    public void onEvent(WatchEvent event) {
        lines.add(line(event));
    }

    private static String line(WatchEvent event) {
        String key = event.kv().key().toUtf8();
        long revision = event.kv().modRevision();
        return switch (event.type()) {
            case PUT -> "put " + key + "=" + event.kv().value().toUtf8() + "@" + revision;
            case DELETE -> "del " + key + "@" + revision;
        };
    }

    @Override
    public void onList(List<KeyValue> kvs, long revision) {
        lines.add("list " + kvs.stream().map(KeyValue::key).toList() + "@" + revision);
    }

    @Override
    public void onProgress(long revision) {
        lines.add("progress " + revision);
    }

    @Override
    public void onCompacted(long compactRevision) {
        lines.add("compacted " + compactRevision);
    }

    @Override
    public void onError(StoreException error) {
        lines.add("error " + error.code() + " " + error.text());
    }

    @Override
    public void onDisconnected(StoreException cause) {
        lines.add("disconnected");
    }

    @Override
    public void onResumed() {
        resumptions.incrementAndGet();
    }

    public int resumptions() {
        return resumptions.get();
    }

    @Override
    public void onClosed() {
        lines.add("closed");
    }

    /// Waits for the next line.
    public String next() throws InterruptedException {
        String line = lines.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(line).as("a call of the watch listener").isNotNull();
        return line;
    }

    /// Waits for the next lines.
    public List<String> next(int count) throws InterruptedException {
        List<String> taken = new ArrayList<>();
        while (taken.size() < count) {
            taken.add(next());
        }
        return taken;
    }

    /// Waits for the next lines, and skips `disconnected`.
    public List<String> nextChanges(int count) throws InterruptedException {
        List<String> taken = new ArrayList<>();
        while (taken.size() < count) {
            String line = next();
            if (!line.equals("disconnected")) {
                taken.add(line);
            }
        }
        return taken;
    }

    /// The lines that were recorded and not read yet.
    public List<String> unread() {
        return List.copyOf(lines);
    }
}
