package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.LemeClient;
import io.leme.common.syntax.GoDuration;
import io.leme.common.top.KeyGrouping;
import io.leme.common.top.RowLimit;
import io.leme.gateway.history.store.TopRequestOptions;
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
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `leme top`: the prefixes and clients with the most traffic, and what takes the space.
@Command(
        description = "Shows live which prefixes and clients load the store, and what fills it.",
        footer = {
            "",
            "Examples:",
            "  leme top                                  through the gateway of the kubeconfig",
            "  leme top --depth 1 --sort bytes           by resource, the largest first",
            "  leme top --prefix /registry/pods/shop/    the single pods of a namespace",
            "  leme top --endpoints 127.0.0.1:2379       the store itself, with all its keys"
        })
final class TopCommand extends ApiCommand {
    private static final List<String> OF_GATEWAY =
            List.of("--kubeconfig", "--context", "--as", "--as-group", "--store");
    private static final List<String> OF_STORE =
            List.of("--endpoints", "--cacert", "--cert", "--key", "--user", "--password");
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

    /// Well below the time after which servers stop counting.
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

    private static final int REPORT_ROWS = 10;

    private enum Format {
        TEXT,
        JSON
    }

    private enum Order {
        COUNT,
        BYTES
    }

    @Spec private CommandSpec line = CommandSpec.create();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Only the keys that begin with it.")
    private String prefix = "";

    @Option(
            names = "--depth",
            paramLabel = "N",
            description = "Group keys by at most N segments after the prefix. Default: 4.")
    private int depth = KeyGrouping.DEFAULT_DEPTH;

    @Option(names = "--sort", paramLabel = "ORDER", description = "count (the default) or bytes.")
    private Order order = Order.COUNT;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "The most rows of a list. Default: what fits the window, else 10.")
    private @Nullable Integer limit;

    @Option(
            names = "--interval",
            paramLabel = "TIME",
            description = "Between two updates. Default: 2s.")
    private String interval = "2s";

    @Option(
            names = "--once",
            description = "Count for one interval, print and end. The default in a pipe.")
    private boolean once;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "json, which implies --once.")
    private Format format = Format.TEXT;

    @Option(
            names = "--store",
            paramLabel = "NAME",
            description = "Which store of the gateway. Default: main.")
    private String store = "main";

    @Mixin private EndpointOptions endpoints = new EndpointOptions();

    /// Options prevail over variables, and `KUBECONFIG` over `ETCDCTL_ENDPOINTS`: `leme env` sets
    /// both.
    @Override
    void connectAndRun(Terminal terminal, String name) throws InterruptedException {
        Optional<String> ofGateway = firstGiven(OF_GATEWAY);
        Optional<String> ofStore = firstGiven(OF_STORE);
        if (ofGateway.isPresent() && ofStore.isPresent()) {
            throw usageError(ofGateway.get() + " and " + ofStore.get() + " exclude each other");
        }
        TopRequestOptions options = options(terminal);
        Duration pause = pause();
        boolean hasKubeconfig = !terminal.environment().getOrDefault("KUBECONFIG", "").isEmpty();
        boolean namesGateway = ofGateway.isPresent() || (hasKubeconfig && ofStore.isEmpty());
        if (!namesGateway && endpoints.namesStore(terminal)) {
            try (LemeClient client = endpoints.connect(terminal)) {
                show(new EndpointSource(client, options), terminal, pause);
            }
        } else if (ofStore.isPresent()) {
            throw usageError(ofStore.get() + " needs the URL of a member in --endpoints");
        } else {
            super.connectAndRun(terminal, name);
        }
    }

    @Override
    void run(Terminal terminal, ClusterConnection api) throws InterruptedException {
        show(new GatewaySource(api, store, prefix, options(terminal)), terminal, pause());
    }

    private Optional<String> firstGiven(List<String> options) {
        return options.stream()
                .filter(line.commandLine().getParseResult()::hasMatchedOption)
                .findFirst();
    }

    /// For a text all rows are requested, because it joins the writes, reads and watches of each.
    private TopRequestOptions options(Terminal terminal) {
        try {
            RowLimit shown = shown(terminal);
            return new TopRequestOptions(
                    new KeyGrouping(TopRequestOptions.key(prefix), depth),
                    format == Format.JSON
                            ? shown
                            : new RowLimit(RowLimit.MAX_ROWS, shown.byBytes()));
        } catch (IllegalArgumentException invalid) {
            throw usageError("--" + invalid.getMessage());
        }
    }

    private RowLimit shown(Terminal terminal) {
        int standard = isLive(terminal) ? RowLimit.MAX_ROWS : REPORT_ROWS;
        return new RowLimit(Objects.requireNonNullElse(limit, standard), order == Order.BYTES);
    }

    private Duration pause() {
        return GoDuration.parse(interval)
                .filter(time ->
                        time.compareTo(MIN_INTERVAL) >= 0 && time.compareTo(MAX_INTERVAL) <= 0)
                .orElseThrow(() -> usageError("--interval must be a time from 100ms to 1m"));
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

    /// Goes on while the server is away, which is when one wants to look.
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
