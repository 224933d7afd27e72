package io.leme.launcher.terminal.top;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.history.store.TopRequestOptions;
import io.leme.launcher.terminal.api.ApiPath;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.HistoryClient;
import io.leme.launcher.terminal.api.RefusedRequest;
import io.leme.launcher.terminal.api.TerminalFailure;
import java.net.HttpURLConnection;
import java.util.Optional;

/// Reads `stores/NAME/top` of a gateway.
///
/// @param name of the store
/// @param prefix as it was typed; empty for all keys of the gateway
public record GatewaySource(
        ClusterConnection api, String name, String prefix, TopRequestOptions options)
        implements TopSource {
    private static final ApiPath STORES = HistoryClient.GROUP.child("stores");

    @Override
    public String title() {
        return api.server() + (name.equals("main") ? "" : ", store " + name);
    }

    @Override
    public ObjectNode top() {
        try {
            return api.get(
                    STORES.child(name)
                            .child("top")
                            .with("prefix", prefix)
                            .with("depth", Integer.toString(options.grouping().depth()))
                            .with("limit", Integer.toString(options.limit().rows()))
                            .with("sort", options.limit().byBytes() ? "bytes" : "count"));
        } catch (RefusedRequest refused) {
            throw explanation(refused);
        }
    }

    private TerminalFailure explanation(RefusedRequest refused) {
        String message = String.valueOf(refused.getMessage());
        return switch (refused.code()) {
            case HttpURLConnection.HTTP_FORBIDDEN ->
                    new TerminalFailure(
                            message,
                            "You need a ClusterRole that may get stores/top"
                                    + " in the group history.leme.io.");
            case HttpURLConnection.HTTP_NOT_FOUND ->
                    message.contains("\"" + name + "\"")
                            ? new TerminalFailure(message, "'kubectl get stores' lists them.")
                            : new TerminalFailure(
                                    api.server() + " does not serve stores/top",
                                    "Start the gateway with --history-retention or --console,"
                                            + " or ask the store itself with --endpoints.");
            default -> refused;
        };
    }

    @Override
    public Optional<ObjectNode> store() {
        try {
            return Optional.of(api.get(STORES.child(name)));
        } catch (RefusedRequest _) {
            return Optional.empty();
        }
    }
}
