package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.config.ProxyHeaders;
import io.leme.gateway.kind.IdempotentCreator;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes the gateway's authentication settings in the namespace `kube-system`, as
/// kube-apiserver does:
///
/// - `extension-apiserver-authentication` has the authorities of client certificates, and that of
///   the front proxy. The scheduler, the controller manager and aggregated API servers accept
///   callers by them.
/// - `kube-apiserver-legacy-service-account-token-tracking` has the day since which the use of
///   tokens in secrets counts. Without it the controller manager removes none.
///
/// The API servers of one store may have different authorities and names: each adds its own, and
/// removes the authorities that have expired or that it has withdrawn.
public final class AuthenticationConfigMaps {
    private static final Logger LOG = LoggerFactory.getLogger(AuthenticationConfigMaps.class);
    private static final String NAMESPACE = "kube-system";
    private static final String AUTHENTICATION = "extension-apiserver-authentication";
    private static final String TRACKING = "kube-apiserver-legacy-service-account-token-tracking";
    private static final String CLIENT_AUTHORITY = "client-ca-file";
    private static final String PROXY_AUTHORITY = "requestheader-client-ca-file";

    /// That of kube-apiserver, which would add an authority again that is removed earlier.
    private static final Duration EXPIRY_LEEWAY = Duration.ofMinutes(5);

    private static final GroupVersionResource CONFIG_MAPS =
            new GroupVersionResource("", "v1", "configmaps");

    private final IdempotentCreator ensuring;
    private final InstantSource clock;

    public AuthenticationConfigMaps(ResourceCatalog catalog, InstantSource clock) {
        this.ensuring = new IdempotentCreator(catalog);
        this.clock = clock;
    }

    /// The authorities of a gateway.
    ///
    /// @param clients sign client certificates; empty if the gateway accepts none
    /// @param proxies sign the certificate that it shows to aggregated API servers; empty if it has
    ///   none
    /// @param proxyNames common names of such certificates; empty for all
    /// @param headers in which their holders name the user
    /// @param withdrawn are no longer trusted for either
    public record Authorities(
            List<X509Certificate> clients,
            List<X509Certificate> proxies,
            List<String> proxyNames,
            ProxyHeaders headers,
            Set<X509Certificate> withdrawn) {
        public Authorities {
            clients = List.copyOf(clients);
            proxies = List.copyOf(proxies);
            proxyNames = List.copyOf(proxyNames);
            withdrawn = Set.copyOf(withdrawn);
        }
    }

    /// Failures are only logged, because the gateway itself works without these objects.
    ///
    /// @return whether both are published
    public boolean publish(Authorities authorities) {
        try {
            ObjectNode tracking = SystemObjectsBootstrap.object("v1", "ConfigMap", TRACKING);
            String today = clock.instant().atOffset(ZoneOffset.UTC).toLocalDate().toString();
            tracking.putObject("data").put("since", today);
            ensuring.ensure(CONFIG_MAPS, NAMESPACE, tracking);

            ObjectNode callers = SystemObjectsBootstrap.object("v1", "ConfigMap", AUTHENTICATION);
            add(authorities, callers.putObject("data"));
            ensuring.ensure(CONFIG_MAPS, NAMESPACE, callers);
            add(authorities);
            return true;
        } catch (ApiException failure) {
            LOG.warn(
                    "Can't publish the authentication config maps: {}", failure.status().message());
            return false;
        }
    }

    /// The resource version of the authorities in the cache; empty if they are not there.
    public String version() {
        return ensuring.resource(CONFIG_MAPS)
                .find(new NamespacedName(NAMESPACE, AUTHENTICATION), "0")
                .map(found -> found.meta().resourceVersion())
                .orElse("");
    }

    private void add(Authorities authorities) {
        Resource resource = ensuring.resource(CONFIG_MAPS);
        var name = new NamespacedName(NAMESPACE, AUTHENTICATION);
        ObjectNode stored = resource.get(name, "").tree();
        if (!with(authorities, stored).equals(stored)) {
            resource.patch(
                    RequestContext.GATEWAY,
                    name,
                    "",
                    current -> with(authorities, current),
                    WriteOptions.DEFAULT);
        }
    }

    private ObjectNode with(Authorities authorities, ObjectNode map) {
        ObjectNode changed = map.deepCopy();
        ObjectNode data = changed.withObjectProperty("data");
        add(authorities, data);
        return data.isEmpty() ? map : changed;
    }

    private void add(Authorities authorities, ObjectNode data) {
        if (!authorities.clients().isEmpty()) {
            addTo(
                    data,
                    CLIENT_AUTHORITY,
                    new AuthorityBundle(authorities.clients(), authorities.withdrawn()));
        }
        if (!authorities.proxies().isEmpty()) {
            addTo(
                    data,
                    PROXY_AUTHORITY,
                    new AuthorityBundle(authorities.proxies(), authorities.withdrawn()));
            ProxyHeaders headers = authorities.headers();
            addNames(data, "requestheader-allowed-names", authorities.proxyNames());
            addNames(data, "requestheader-username-headers", headers.user());
            if (!headers.uid().isEmpty()) {
                addNames(data, "requestheader-uid-headers", headers.uid());
            }
            addNames(data, "requestheader-group-headers", headers.groups());
            addNames(data, "requestheader-extra-headers-prefix", headers.extraPrefixes());
        }
    }

    private void addTo(ObjectNode data, String field, AuthorityBundle own) {
        Instant limit = clock.instant().minus(EXPIRY_LEEWAY);
        List<X509Certificate> merged =
                own.mergedInto(AuthorityBundle.parse(data.path(field).asText(""))).stream()
                        .filter(each -> each.getNotAfter().toInstant().isAfter(limit))
                        .toList();
        data.put(field, PemFiles.bundle(merged));
    }

    /// Appends the missing names to a list in JSON. A list that has all keeps its text.
    private static void addNames(ObjectNode data, String field, List<String> names) {
        Optional<List<String>> known = names(data.path(field).asText(""));
        if (known.isEmpty() || !known.get().containsAll(names)) {
            ArrayNode all = JsonNodeFactory.instance.arrayNode();
            Stream.concat(known.orElse(List.of()).stream(), names.stream())
                    .distinct()
                    .forEach(all::add);
            data.put(field, all.toString());
        }
    }

    /// Empty if the text is no list.
    private static Optional<List<String>> names(String json) {
        try {
            return Optional.of(JsonText.parseAny(json.getBytes(StandardCharsets.UTF_8)))
                    .filter(JsonNode::isArray)
                    .map(TextList::of);
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
