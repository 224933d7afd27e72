package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.LemeClient;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.common.syntax.GoDuration;
import io.leme.common.top.KeyGrouping;
import io.leme.common.top.RowLimit;
import io.leme.gateway.history.store.TopRequestOptions;
import io.leme.launcher.terminal.DiffCommand.Format;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.Documents;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.launcher.terminal.top.EndpointOptions;
import io.leme.launcher.terminal.top.EndpointSource;
import io.leme.launcher.terminal.top.GatewaySource;
import io.leme.launcher.terminal.top.TopFrame;
import io.leme.launcher.terminal.top.TopScreen;
import io.leme.launcher.terminal.top.TopSource;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;

/// `leme top`: request rate and size by prefix and client.
final class TopCommand extends ApiCommand {
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

    /// Well below the time after which servers stop counting.
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

    private static final int REPORT_ROWS = 10;

    private enum Order {
        COUNT,
        BYTES
    }

    private final Format format = line.choice("--output", Format.class);
    private final Order order = line.choice("--sort", Order.class);
    private final String prefix = line.text("--prefix");
    private final boolean once = line.isOn("--once");

    TopCommand(CommandLine line) {
        super(line);
    }

    @Override
    void connectAndRun(Terminal terminal) throws InterruptedException {
        var endpoints = new EndpointOptions(line);
        TopRequestOptions options = options(terminal);
        Duration pause = pause();
        if (endpoints.selectsStore(terminal, List.of("--store"), List.of())) {
            try (LemeClient client = endpoints.connect(terminal)) {
                show(new EndpointSource(client, options), terminal, pause);
            }
        } else {
            super.connectAndRun(terminal);
        }
    }

    @Override
    void run(Terminal terminal, ClusterConnection api) throws InterruptedException {
        show(
                new GatewaySource(api, line.text("--store"), prefix, options(terminal)),
                terminal,
                pause());
    }

    /// For a text all rows are requested, because it joins the writes, reads and watches of each.
    private TopRequestOptions options(Terminal terminal) {
        try {
            RowLimit shown = shown(terminal);
            return new TopRequestOptions(
                    new KeyGrouping(TopRequestOptions.key(prefix), line.number("--depth")),
                    format == Format.JSON
                            ? shown
                            : new RowLimit(RowLimit.MAX_ROWS, shown.byBytes()));
        } catch (IllegalArgumentException invalid) {
            throw new UsageException("--" + invalid.getMessage());
        }
    }

    private RowLimit shown(Terminal terminal) {
        int standard = isLive(terminal) ? RowLimit.MAX_ROWS : REPORT_ROWS;
        return new RowLimit(
                line.isGiven("--limit") ? line.number("--limit") : standard, order == Order.BYTES);
    }

    private Duration pause() {
        return GoDuration.parse(line.text("--interval"))
                .filter(time ->
                        time.compareTo(MIN_INTERVAL) >= 0 && time.compareTo(MAX_INTERVAL) <= 0)
                .orElseThrow(
                        () -> new UsageException("--interval must be a time from 100ms to 1m"));
    }

    private boolean isLive(Terminal terminal) {
        return !once
                && format == Format.TEXT
                && terminal.keyboard().isPresent()
                && !terminal.environment().getOrDefault("TERM", "").equals("dumb");
    }

    private void show(TopSource source, Terminal terminal, Duration pause)
            throws InterruptedException {
        ObjectNode top = source.top();
        if (isLive(terminal)) {
            redraw(source, top, terminal, pause);
            return;
        }
        // The first request has only started the counting and the scan of the space.
        Thread.sleep(pause);
        top = source.top();
        if (format == Format.JSON) {
            Documents.json(top, terminal.out());
        } else {
            frame(source, top, terminal)
                    .lines(TopFrame.Size.UNLIMITED, terminal.out())
                    .forEach(terminal.out()::line);
        }
    }

    /// Keeps the last frame on the screen while the server is unreachable.
    private void redraw(TopSource source, ObjectNode first, Terminal terminal, Duration pause)
            throws InterruptedException {
        var screen = new TopScreen(terminal.out());
        TopFrame frame = frame(source, first, terminal);
        screen.draw(frame);
        while (true) {
            Thread.sleep(pause);
            try {
                frame = frame(source, source.top(), terminal);
                screen.draw(frame);
            } catch (TerminalFailure failure) {
                screen.draw(frame.withNote("not updated: " + failure.getMessage()));
            }
        }
    }

    private TopFrame frame(TopSource source, ObjectNode top, Terminal terminal) {
        return new TopFrame(
                source.title(),
                ZonedDateTime.now(terminal.clock()),
                top,
                source.store(),
                shown(terminal),
                List.of());
    }
}
