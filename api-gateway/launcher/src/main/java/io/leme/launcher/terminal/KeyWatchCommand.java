package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.error.StoreException;
import io.leme.client.kv.KeyValue;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.Printable;
import io.leme.common.cli.UsageException;
import io.leme.launcher.terminal.DiffCommand.Format;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.key.EscapedBytes;
import io.leme.launcher.terminal.key.KeyDocuments;
import io.leme.launcher.terminal.key.SelectedKeys;
import io.leme.launcher.terminal.text.Documents;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Terminal;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/// `leme kv watch KEY`: one line for each change. The client's thread prints them, so that a slow
/// reader holds back the store's stream.
final class KeyWatchCommand extends KeyCommand implements WatchListener {
    private final Format format = line.choice("--output", Format.class);
    private final long from = line.longNumber("--rev");
    private final BlockingQueue<RuntimeException> end = new ArrayBlockingQueue<>(1);
    private volatile boolean waiting;

    KeyWatchCommand(CommandLine line, Terminal terminal) {
        super(line, terminal);
        if (from < 0) {
            throw new UsageException("--rev must not be negative");
        }
    }

    @Override
    void run(SelectedKeys keys) throws InterruptedException {
        // Unlike a watch, this read gives up on a store that can't be reached.
        long now = keys.revision();
        long start = from == 0 ? now + 1 : from;
        terminal.note("Watching " + subject() + " from revision " + start + ".");
        try (var _ =
                keys.client()
                        .watches()
                        .watch(WatchRequest.of(keys.range()).withStartRevision(start), this)) {
            throw end.take();
        }
    }

    @Override
    public void onEvents(WatchBatch batch) {
        waiting = false;
        try {
            batch.events().forEach(this::print);
            terminal.out().flush();
        } catch (Output.ClosedException closed) {
            end.offer(closed);
        }
    }

    private void print(WatchEvent event) {
        KeyValue version = event.kv();
        boolean isPut = event.type() == WatchEvent.Type.PUT;
        if (format == Format.JSON) {
            ObjectNode json = KeyDocuments.version(version).put("type", event.type().name());
            Documents.jsonLine(
                    isPut ? json : json.retain("key", "modRevision", "type"), terminal.out());
        } else {
            String value = isPut ? "  " + Printable.of(EscapedBytes.value(version.value())) : "";
            terminal.out()
                    .line(
                            "%d  %-6s  %s%s"
                                    .formatted(
                                            version.modRevision(),
                                            event.type(),
                                            EscapedBytes.key(version.key()),
                                            value));
        }
    }

    @Override
    public void onDisconnected(StoreException cause) {
        if (!waiting) {
            terminal.note("Reconnecting: " + cause.text());
        }
        waiting = true;
    }

    @Override
    public void onCompacted(long compactRevision) {
        end.offer(
                new TerminalFailure(
                        "the revisions before " + compactRevision + " have been compacted",
                        "Read the keys with 'leme kv list', or watch with --rev "
                                + compactRevision
                                + "."));
    }

    @Override
    public void onError(StoreException error) {
        end.offer(error);
    }
}
