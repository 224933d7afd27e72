package io.leme.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.http.request.Query;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.http.request.RequestInfoParser;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.option.ListOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceRoutesTest {
    @AutoClose private static InProcessApi api;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        api = new InProcessApi(folder);
    }

    /// All of these are authorized in the namespace `default`.
    @ParameterizedTest
    @CsvSource({
        "GET, namespaces/default/namespaces",
        "POST, namespaces/default/namespaces",
        "GET, namespaces/default/namespaces/kube-system",
        "PATCH, namespaces/default/namespaces/kube-node-lease",
        "DELETE, namespaces/default/namespaces/kube-node-lease",
        "PUT, namespaces/default/namespaces/kube-node-lease/finalize",
        "GET, namespaces/default/namespaces/kube-system/status",
        "GET, namespaces/default/namespaces?fieldSelector=metadata.name=kube-system",
        "GET, namespaces/default/namespaces?watch=1",
        "GET, watch/namespaces/default/namespaces",
        "GET, watch/namespaces/default/namespaces/kube-system",
        "GET, namespaces/default/nodes",
        "GET, namespaces/default/status/kube-system"
    })
    void aClusterScopedResourceHasNoPathBelowANamespace(String method, String path) {
        assertThat(code(method, path)).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, namespaces/default, 200",
        "GET, namespaces/default/, 200",
        "GET, namespaces/default/status, 200",
        "HEAD, namespaces/default, 405",
        "POST, namespaces/default, 405",
        "DELETE, namespaces, 405",
        "GET, namespaces/default/finalize, 405",
        "GET, namespaces//status, 400",
        "GET, namespaces/a%b, 400",
        "GET, namespaces//secrets, 200",
        "GET, namespaces//secrets/a, 400",
        "GET, namespaces/default//secrets, 404",
        "GET, namespaces/default/secrets/a//b, 404",
        "GET, namespaces/default/pods//status?fieldSelector=metadata.name=a, 400",
        "GET, namespaces/default//secrets/a/log, 404",
        "POST, namespaces//secrets, 422",
        "GET, namespaces/./secrets, 500",
        "GET, nodes?fieldSelector=metadata.namespace=default, 400",
        "GET, secrets/a, 404",
        "DELETE, secrets, 405",
        "DELETE, watch/namespaces/default/secrets, 405",
        "GET, watch/namespaces/default/pods/a/status, 404",
        "GET, proxy/namespaces/default/pods/a, 404"
    })
    void aBuiltInResourceHasTheRoutesOfKubeApiserver(String method, String path, int code) {
        assertThat(code(method, path)).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource({
        "false, namespaces, true",
        "false, namespaces/a, false",
        "false, namespaces/a/status, false",
        "false, namespaces/a/namespaces/b, false",
        "true, namespaces/a/namespaces/b, true",
        "true, namespaces//namespaces/b, false"
    })
    void aCustomResourceNamedNamespacesIsNotANamespace(
            boolean namespaced, String path, boolean inScope) {
        var definition =
                new ResourceDefinition(
                        new GroupVersionResource("example.com", "v1", "namespaces"),
                        new GroupVersionKind("example.com", "v1", "Namespace"),
                        "namespace",
                        namespaced,
                        ResourceDefinition.ALL_VERBS,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        "",
                        "NamespaceList");
        var info = RequestInfoParser.parse("GET", "/apis/example.com/v1/" + path, Query.EMPTY);

        assertThat(ResourceRoutes.isInScope((RequestInfo.OfResource) info, definition))
                .isEqualTo(inScope);
    }

    @Test
    void theNameOfAWatchedObjectIsNotReadAsASelector() {
        assertThat(ListOptions.ALL.named("a,").fieldSelector().matches(_ -> "a")).isFalse();
        assertThat(ListOptions.ALL.named("a,b=c").fieldSelector().matches(_ -> "a,b=c")).isTrue();
    }

    private static int code(String method, String path) {
        String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
        return api.send(method, "/api/v1/" + path, type, "{}", "admin").code();
    }
}
