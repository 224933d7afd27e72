package io.leme.launcher.process.badday;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.launcher.process.RawClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.StatusDetails;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;

/// Carries the requests that stories make to the server of a kubeconfig.
record HttpApiTransport(RawClient client) implements ApiTransport {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PLAIN = "application/json";

    @Override
    public ObjectNode send(ApiRequest request) {
        return switch (request) {
            case ApiRequest.Get(var kind, var name, var part) ->
                    call("GET", path(kind, name, part), PLAIN, "");
            case ApiRequest.Create(var kind, var object) ->
                    call("POST", path(kind, ObjectMeta.of(object).namespace()), PLAIN, object);
            case ApiRequest.Update(var kind, var name, var part, var object) ->
                    call("PUT", path(kind, name, part), PLAIN, object);
            case ApiRequest.Patch(var kind, var name, var part, var type, var patch) ->
                    call("PATCH", path(kind, name, part), type.mediaType(), patch);
            case ApiRequest.Delete(var kind, var name, var options) ->
                    call(
                            "DELETE",
                            path(kind, name, ""),
                            PLAIN,
                            options.toObject().put("apiVersion", "v1"));
            case ApiRequest.Post(var kind, var name, var part, var body) ->
                    call("POST", path(kind, name, part), PLAIN, body);
        };
    }

    @Override
    public Listing list(ApiKind kind, String namespace, LabelSelector selector) {
        ObjectNode list = call("GET", path(kind, namespace), PLAIN, "");
        return new Listing(
                list.path("items")
                        .valueStream()
                        .map(item -> new KubeObject(kind, (ObjectNode) item))
                        .filter(item -> item.matches(selector))
                        .toList(),
                List.of(),
                list.at("/metadata/resourceVersion").asLong());
    }

    @Override
    public void watch(ApiKind kind, long resourceVersion, WatchListener listener)
            throws InterruptedException {
        String url = client.url() + path(kind, "") + "?watch=1&resourceVersion=" + resourceVersion;
        HttpRequest request = HttpRequest.newBuilder(URI.create(url)).build();
        try (var lines = client.http().send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
            for (var events = lines.iterator(); events.hasNext(); ) {
                JsonNode event = JSON.readTree(events.next());
                var object = new KubeObject(kind, event.withObjectProperty("object"));
                switch (event.path("type").asText()) {
                    case "ADDED", "MODIFIED" -> listener.put(object);
                    case "DELETED" -> listener.remove(object);
                    default -> {
                        return;
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<ApiKind> discover(String apiVersion, String kind) {
        throw new UnsupportedOperationException("stories know their kinds");
    }

    private ObjectNode call(String method, String path, String type, Object body) {
        try {
            var response = client.send(method, path, body.toString(), "Content-Type", type);
            int code = response.statusCode();
            if (code < 300) {
                return (ObjectNode) JSON.readTree(response.body());
            }
            // The answer for a kind that is not served is no Status.
            String reason =
                    code == 404
                            ? "NotFound"
                            : JSON.readTree(response.body()).path("reason").asText();
            throw new ApiException(
                    new ApiStatus(false, code, reason, response.body(), StatusDetails.NONE, ""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static String path(ApiKind kind, NamespacedName name, String subresource) {
        return path(kind, name.namespace())
                + "/"
                + name.name()
                + (subresource.isEmpty() ? "" : "/" + subresource);
    }

    private static String path(ApiKind kind, String namespace) {
        return (kind.group().isEmpty() ? "/api/" : "/apis/")
                + kind.apiVersion()
                + (namespace.isEmpty() ? "/" : "/namespaces/" + namespace + "/")
                + kind.resource();
    }
}
