package io.leme.launcher.terminal.top;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.LemeClient;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.gateway.history.store.StoreLoad;
import io.leme.gateway.history.store.StoreStatus;
import io.leme.gateway.history.store.TopDocument;
import io.leme.gateway.history.store.TopRequestOptions;
import io.leme.launcher.terminal.api.TerminalFailure;
import java.util.Optional;
import java.util.stream.Collectors;

/// Queries the store directly, and builds the objects that a gateway would return.
public record EndpointSource(LemeClient client, TopRequestOptions options) implements TopSource {
    @Override
    public String title() {
        return client.maintenance().endpoints().stream()
                .map(Object::toString)
                .collect(Collectors.joining(","));
    }

    @Override
    public ObjectNode top() {
        try {
            var top = new TopDocument("main", options);
            top.addStore(StoreLoad.read(client.top(), options));
            return top.json();
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.UNIMPLEMENTED
                    ? new TerminalFailure(
                            title() + " has no load statistics: it is etcd, or an older release")
                    : new TerminalFailure(failure.text());
        }
    }

    @Override
    public Optional<ObjectNode> store() {
        ObjectNode store = JsonNodeFactory.instance.objectNode();
        new StoreStatus(client.maintenance()).writeTo(store);
        return Optional.of(store);
    }
}
