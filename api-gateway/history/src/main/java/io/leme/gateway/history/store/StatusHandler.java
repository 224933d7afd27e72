package io.leme.gateway.history.store;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.RouteErrors;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Serves the health of the gateway's stores. This is a path like `/metrics`, because most users
/// get no resource while the store has no quorum. Concurrent requests share one survey.
public final class StatusHandler implements Handler {
    public static final String PATH = "/leme/status";

    private final Supplier<List<StoreHealth>> survey;
    private final Handler routes;
    private @Nullable CompletableFuture<byte[]> latest;

    /// Made at the first request, and kept because it has then inspected the records.
    private static final class Mapper {
        static final JsonMapper JSON = new JsonMapper();
    }

    public StatusHandler(Supplier<List<StoreHealth>> survey, Handler routes) {
        this.survey = survey;
        this.routes = routes;
    }

    @Override
    public Reply handle(Exchange exchange) {
        if (!(exchange.info() instanceof RequestInfo.OfPath info) || !info.path().equals(PATH)) {
            return routes.handle(exchange);
        }
        if (!info.verb().equals("get")) {
            throw RouteErrors.methodNotAllowed();
        }
        try {
            return Reply.json(HttpURLConnection.HTTP_OK, current().join());
        } catch (CompletionException failed) {
            throw ApiErrors.serviceUnavailable(StoreStatus.describe("the store", failed));
        }
    }

    private synchronized CompletableFuture<byte[]> current() {
        if (latest == null || latest.isDone()) {
            latest =
                    CompletableFuture.supplyAsync(
                            () ->
                                    JsonText.compact(
                                            Mapper.JSON.valueToTree(
                                                    Map.of("stores", survey.get()))),
                            Thread::startVirtualThread);
        }
        return latest;
    }
}
