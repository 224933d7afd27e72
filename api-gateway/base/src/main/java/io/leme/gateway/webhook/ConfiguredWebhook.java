package io.leme.gateway.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.backend.SimulatedWebhook;
import io.leme.machinery.pki.ClientTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The admission or conversion webhook that a `clientConfig` names. A service is resolved for each
/// call.
///
/// Threads: any; callers block.
public final class ConfiguredWebhook {
    private final WebhookConnections connections;
    private final Optional<ServiceReference> service;
    private final String address;
    private final String caBundle;
    private final long maxAnswerBytes;
    private volatile @Nullable List<X509Certificate> authorities;

    /// @param clientConfig if it is invalid, each call fails
    /// @param maxAnswerBytes of one answer
    public ConfiguredWebhook(
            WebhookConnections connections, JsonNode clientConfig, long maxAnswerBytes) {
        this.connections = connections;
        this.service = ServiceReference.in(clientConfig);
        String path = HttpUrl.escapedPath(clientConfig.at("/service/path").asText(""));
        this.address =
                service.map(each -> "https://" + each.authority() + "/" + path)
                        .orElse(clientConfig.path("url").asText(""));
        this.caBundle = clientConfig.path("caBundle").asText("");
        this.maxAnswerBytes = maxAnswerBytes;
    }

    /// Posts a review and returns the answer.
    ///
    /// @param query empty for the default
    /// @throws WebhookCallException if there is no proper answer in time
    public ObjectNode post(SimulatedWebhook.Call call, String query)
            throws WebhookCallException, InterruptedException {
        HttpUrl url = url();
        try {
            if (service.isEmpty()) {
                return verified(url, Optional.empty()).post(call.review(), query, call.timeout());
            }
            return switch (connections.services().backend(service.get())) {
                case ServiceBackend.Network(InetSocketAddress found) ->
                        verified(url, Optional.of(found))
                                .post(call.review(), query, call.timeout());
                case ServiceBackend.LocalProgram program ->
                        unverified(url, program).post(call.review(), query, call.timeout());
                case ServiceBackend.SimulatedPod pod -> simulated(pod, call);
            };
        } catch (IOException | IllegalArgumentException unreachable) {
            throw WebhookClient.failure(WebhookClient.target(url, query).toString(), unreachable);
        } catch (CertificateException unreadable) {
            throw new WebhookCallException(
                    "its caBundle can't be read: " + unreadable.getMessage(), unreadable);
        }
    }

    private HttpUrl url() throws WebhookCallException {
        try {
            return HttpUrl.parse(address).withCanonicalEscapes();
        } catch (IllegalArgumentException invalid) {
            throw WebhookClient.failure(address.replaceFirst("(?s)//.*@", "//"), invalid);
        }
    }

    private WebhookClient verified(HttpUrl url, Optional<InetSocketAddress> found)
            throws CertificateException {
        List<X509Certificate> known = authorities;
        if (known == null) {
            known = ClientTls.bundle(Base64.getMimeDecoder().decode(caBundle));
            authorities = known;
        }
        // The gateway reaches itself directly, and a pod behind its proxy subresource could
        // redirect such a call around the tunnel.
        boolean follows =
                !service.equals(Optional.of(ServiceReference.GATEWAY))
                        || connections.services().egress().cluster().isEmpty();
        return client(url, Optional.of(known), found, _ -> follows);
    }

    /// A program on this machine can't have the key that a chart has made for its pods. It may
    /// redirect only to itself, because no other server would be verified either.
    private WebhookClient unverified(HttpUrl url, ServiceBackend.LocalProgram program) {
        HttpUrl own = program.tls() ? url : HttpUrl.parse("http://" + url.authority() + url.path());
        return client(
                own,
                Optional.empty(),
                Optional.of(program.address()),
                next -> next.origin().equals(own.origin()));
    }

    private WebhookClient client(
            HttpUrl url,
            Optional<List<X509Certificate>> trusted,
            Optional<InetSocketAddress> found,
            Predicate<HttpUrl> follows) {
        WebhookUser user = connections.user(url);
        ServiceResolver services = connections.services();
        var options =
                new DialOptions(
                        trusted,
                        user.identity().get(),
                        service.map(ServiceReference::host).orElse(""),
                        found,
                        Optional.empty(),
                        sharesConnections(url),
                        service.map(services::egressTo).orElse(services.egress().controlPlane()));
        return new WebhookClient(
                connections.client(),
                url,
                () -> options,
                user.authorization(),
                follows,
                maxAnswerBytes);
    }

    /// As in kube-apiserver, concurrent calls of a service or of another machine have a connection
    /// each, so that a load balancer can spread them.
    static boolean sharesConnections(HttpUrl url) {
        return url.isLoopback();
    }

    /// A `ConversionReview` has no warnings, so its caller does not read them.
    private static ObjectNode simulated(ServiceBackend.SimulatedPod pod, SimulatedWebhook.Call call)
            throws IOException, InterruptedException {
        ObjectNode answer = pod.webhook().answer(call);
        if (call.phase() == SimulatedWebhook.Phase.CONVERSION) {
            answer.at("/response/warnings").forEach(each -> ConversionWarnings.add(each.asText()));
        }
        return answer;
    }
}
