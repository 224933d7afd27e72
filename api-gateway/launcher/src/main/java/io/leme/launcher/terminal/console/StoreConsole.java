package io.leme.launcher.terminal.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.LemeClient;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.KeyRange;
import io.leme.client.watch.WatchEvent;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.EtcdctlFlags;
import io.leme.common.pem.PemFile;
import io.leme.common.x509.ParsedCertificate;
import io.leme.gateway.history.store.MetricsReader;
import io.leme.gateway.history.store.RecentReadings;
import io.leme.gateway.history.store.StoreLoad;
import io.leme.gateway.history.store.StoreStatus;
import io.leme.gateway.history.store.TopDocument;
import io.leme.gateway.history.store.TopRequestOptions;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.console.LocalConsole;
import io.leme.gateway.http.engine.LocalPageServer;
import io.leme.gateway.http.request.Query;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.key.EscapedBytes;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.launcher.terminal.top.EndpointOptions;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.RouteErrors;
import io.leme.machinery.meta.status.StatusDetails;
import io.leme.machinery.meta.status.StatusReason;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.security.GeneralSecurityException;
import java.time.Clock;

/// Runs the server, and routes the requests of the page.
public final class StoreConsole {
    private static final String NAME = "main";

    /// As at a gateway, so that the Store page serves both.
    private static final String STORES = "/apis/history.leme.io/v1alpha1/stores";

    private final LemeClient client;
    private final SyncHistograms syncs;
    private final String user;
    private final Clock clock;
    private final RecentReadings recent = new RecentReadings();

    private StoreConsole(LemeClient client, SyncHistograms syncs, String user, Clock clock) {
        this.client = client;
        this.syncs = syncs;
        this.user = user;
        this.clock = clock;
    }

    /// Prints a link, and serves until the thread is interrupted.
    ///
    /// @throws TerminalFailure if the store refuses the user, or the port is taken
    public static void run(CommandLine line, int port, Terminal terminal)
            throws InterruptedException {
        var endpoints = new EndpointOptions(line);
        try (LemeClient client = endpoints.connect(terminal);
                MetricsReader metrics = endpoints.metrics(terminal)) {
            // Any user may call this, even while a standby imports.
            client.maintenance().members(false);
            String user = user(endpoints.flags(terminal));
            new StoreConsole(client, new SyncHistograms(metrics), user, terminal.clock())
                    .serve(port, terminal);
        } catch (StoreException failure) {
            throw new TerminalFailure(failure.text());
        } catch (IOException | GeneralSecurityException failure) {
            throw new TerminalFailure(String.valueOf(failure.getMessage()));
        }
    }

    /// The name by which the store knows the caller; empty without credentials.
    private static String user(EtcdctlFlags flags) throws IOException, GeneralSecurityException {
        if (flags.user().isPresent() || flags.certificate().isEmpty()) {
            return flags.user().orElse("");
        }
        var chain = new PemFile(flags.certificate().orElseThrow());
        return ParsedCertificate.subjectOf(chain.certificates().getFirst()).commonName();
    }

    private void serve(int port, Terminal terminal) throws IOException, InterruptedException {
        recent.add(reading());
        var console = new LocalConsole(clock, terminal::nanoTime, this::answer);
        var memory = MemoryBudget.ofHeap(terminal::nanoTime);
        try (var server = new LocalPageServer(port, console, memory)) {
            terminal.out().line(server.origin() + console.link(user));
            terminal.note("The link signs in once. Stop with Ctrl-C.");
            while (true) {
                Thread.sleep(RecentReadings.INTERVAL);
                recent.add(reading());
            }
        }
    }

    private JsonNode answer(Request request) {
        Query query = request.query();
        String from = query.text("from");
        var reader = new VersionReader(client);
        try {
            return switch (request.path()) {
                case STORES -> stores(query);
                case STORES + "/" + NAME + "/top" -> top(query);
                case "/store/keys" ->
                        new KeyListing(client.kv(), readable(query)).page(EscapedBytes.parse(from));
                case "/store/changes" -> reader.changes(readable(query), from, _ -> true);
                case "/store/deletions" ->
                        reader.changes(readable(query), from, WatchEvent.Type.DELETE::equals);
                case "/store/value" -> reader.value(key(query));
                case "/store/versions" -> reader.versions(key(query), from);
                default -> throw RouteErrors.notFound();
            };
        } catch (StoreException failure) {
            throw translated(failure);
        }
    }

    private ReadableKeys readable(Query query) {
        return ReadableKeys.find(client, user, EscapedBytes.parse(query.text("prefix")));
    }

    private static KeyRange key(Query query) {
        if (query.text("key").isEmpty()) {
            throw ApiErrors.badRequest("key must not be empty");
        }
        return KeyRange.single(EscapedBytes.parse(query.text("key")));
    }

    private JsonNode stores(Query query) {
        ObjectNode store = reading();
        store.putObject("metadata").put("name", NAME);
        if (query.flag("recent").orElse(false)) {
            recent.writeTo(store, client.history(), clock.instant());
        }
        return store.objectNode().set("items", store.arrayNode().add(store));
    }

    private ObjectNode reading() {
        ObjectNode store = RecentReadings.at(clock.instant());
        new StoreStatus(client.maintenance())
                .writeTo(store, syncs.request(client.maintenance().endpoints()));
        return store;
    }

    private JsonNode top(Query query) {
        var options = TopRequestOptions.parse(query, "");
        var top = new TopDocument(NAME, options);
        top.addStore(StoreLoad.read(client.top(), options));
        return top.json();
    }

    /// Never 401, which would end the page's session.
    private static ApiException translated(StoreException failure) {
        if (failure.code() == ErrorCode.UNIMPLEMENTED) {
            return new ApiException(
                    new ApiStatus(
                            false,
                            HttpURLConnection.HTTP_NOT_IMPLEMENTED,
                            "",
                            "It is etcd, or an older release.",
                            StatusDetails.NONE,
                            ""));
        }
        if (failure.is(ErrorReason.COMPACTED)) {
            return ApiErrors.expired(failure.text());
        }
        if (failure.code() == ErrorCode.PERMISSION_DENIED
                || failure.code() == ErrorCode.UNAUTHENTICATED) {
            return ApiErrors.of(StatusReason.FORBIDDEN, failure.text());
        }
        return failure.family() == ErrorFamily.REJECTED
                ? ApiErrors.badRequest(failure.text())
                : ApiErrors.serviceUnavailable(failure.text());
    }
}
