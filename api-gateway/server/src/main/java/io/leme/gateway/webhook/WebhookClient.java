package io.leme.gateway.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.time.Duration;
import java.util.Optional;

/// Posts reviews to one webhook over HTTPS.
public final class WebhookClient {
    private static final int HTTPS = 443;
    private static final int OK = 200;
    private static final int LAST_SUCCESS = 206;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int FIRST_SERVER_ERROR = 500;
    private static final int UNAVAILABLE = 503;
    private static final int NOT_FOUND = 404;
    private static final int PREFIX = 200;

    private final Connector connector;
    private final String address;
    private final Route route;
    private final AuthorizationHeader authorization;
    private final long maxAnswerBytes;

    /// Gives the HTTP client for a call.
    @FunctionalInterface
    public interface Connector {
        HttpClient client() throws GeneralSecurityException, IOException;
    }

    /// Begins a request for a URL, which may be sent to another address than that of its host.
    @FunctionalInterface
    private interface Route {
        HttpRequest.Builder request(URI target) throws IOException;
    }

    /// The credentials that the gateway sends with each call.
    @FunctionalInterface
    public interface AuthorizationHeader {
        /// Empty for no header.
        String value() throws IOException;
    }

    /// A webhook with an HTTP client of its own.
    ///
    /// @param namesServer whether the client asks for another name than the host of the URL
    /// @param maxAnswerBytes of one answer
    public WebhookClient(
            Connector connector,
            String url,
            boolean namesServer,
            AuthorizationHeader authorization,
            long maxAnswerBytes) {
        this.connector = connector;
        this.address = withoutDoubledSlashes(url);
        this.route = namesServer ? WebhookClient::toAddressOfHost : HttpRequest::newBuilder;
        this.authorization = authorization;
        this.maxAnswerBytes = maxAnswerBytes;
    }

    /// @param clientConfig as in definitions and webhook configurations; if it is invalid, each
    ///   call fails
    /// @param maxAnswerBytes of one answer
    public WebhookClient(
            WebhookConnections connections, JsonNode clientConfig, long maxAnswerBytes) {
        String authority = clientConfig.path("caBundle").asText("");
        Optional<ServiceReference> service = ServiceReference.in(clientConfig);
        String path = clientConfig.at("/service/path").asText("").replaceFirst("^/", "");
        this.address =
                service.map(each -> "https://" + each.authority() + "/" + path)
                        .orElseGet(
                                () -> withoutDoubledSlashes(clientConfig.path("url").asText("")));
        this.route =
                service.isEmpty()
                        ? WebhookClient::toUrl
                        : target ->
                                toService(
                                        "https",
                                        target,
                                        connections.services().resolve(service.get()));
        WebhookUser user = connections.user(address);
        this.connector = () -> connections.client(authority, service, user.identity().get());
        this.authorization = user.authorization();
        this.maxAnswerBytes = maxAnswerBytes;
    }

    private WebhookClient(
            WebhookClient other,
            Route route,
            Connector connector,
            AuthorizationHeader authorization) {
        this.address = other.address;
        this.maxAnswerBytes = other.maxAnswerBytes;
        this.route = route;
        this.connector = connector;
        this.authorization = authorization;
    }

    /// A client for this webhook that calls the service at this address.
    WebhookClient at(InetSocketAddress resolved) {
        return new WebhookClient(
                this, target -> toService("https", target, resolved), connector, authorization);
    }

    /// A client for this webhook that calls a program on this machine instead of the service.
    WebhookClient at(
            ServiceBackend.LocalProgram program,
            ServiceReference service,
            WebhookConnections connections) {
        WebhookUser user = program.tls() ? connections.user(address) : WebhookUser.ANONYMOUS;
        return new WebhookClient(
                this,
                target -> toService(program.tls() ? "https" : "http", target, program.address()),
                () -> connections.unverifiedClient(service, user.identity().get()),
                user.authorization());
    }

    /// As in kube-apiserver, concurrent calls of another machine have a connection each, so that a
    /// load balancer can spread them.
    static HttpRequest.Builder toUrl(URI target) {
        HttpRequest.Builder request = HttpRequest.newBuilder(target);
        return isLoopback(target.getHost())
                ? request
                : request.version(HttpClient.Version.HTTP_1_1);
    }

    private static boolean isLoopback(String host) {
        try {
            return host.equalsIgnoreCase("localhost")
                    || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// The JDK asks for the name that its client was given only if the URL has none.
    private static HttpRequest.Builder toAddressOfHost(URI target) throws IOException {
        int port = target.getPort() < 0 ? HTTPS : target.getPort();
        return toService(
                "https",
                target,
                new InetSocketAddress(InetAddress.getByName(target.getHost()), port));
    }

    private static HttpRequest.Builder toService(
            String scheme, URI target, InetSocketAddress address) {
        String query = target.getRawQuery() == null ? "" : "?" + target.getRawQuery();
        String url =
                scheme + "://" + ServiceReference.authority(address) + target.getRawPath() + query;
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
        try {
            return request.header("host", target.getRawAuthority());
        } catch (IllegalArgumentException _) {
            // The process has not called allowHostField, so the field has the address.
            return request;
        }
    }

    /// Lets the calls of a service have its name in `Host`, as those of kube-apiserver do. The JDK
    /// reads this setting once, so it has to precede the first HTTP client of the process.
    public static void allowHostField() {
        System.getProperties().putIfAbsent("jdk.httpclient.allowRestrictedHeaders", "host");
    }

    /// As in Kubernetes, because Go's servers answer other paths with a redirection.
    private static String withoutDoubledSlashes(String url) {
        try {
            return URI.create(url).normalize().toString();
        } catch (IllegalArgumentException _) {
            return url;
        }
    }

    /// Posts a review and returns the answer.
    ///
    /// @param query appended to the address; may be empty
    /// @throws WebhookCallException if there is no answer in time, or it is no JSON object with a
    ///   status of success
    public ObjectNode post(ObjectNode review, String query, Duration timeout)
            throws WebhookCallException, InterruptedException {
        byte[] answer =
                exchange(
                        HttpRequest.BodyPublishers.ofByteArray(JsonText.compact(review)),
                        query,
                        timeout);
        try {
            return JsonText.parseStored(answer);
        } catch (IOException broken) {
            throw new WebhookCallException("its answer is no JSON object", broken);
        }
    }

    /// Posts JSON to a webhook whose answer has no content.
    ///
    /// @param query appended to the address; may be empty
    /// @throws WebhookCallException if there is no answer with a status of success in time
    public void deliver(HttpRequest.BodyPublisher json, String query, Duration timeout)
            throws WebhookCallException, InterruptedException {
        var _ = exchange(json, query, timeout);
    }

    private byte[] exchange(HttpRequest.BodyPublisher json, String query, Duration timeout)
            throws WebhookCallException, InterruptedException {

        HttpResponse<byte[]> answer;
        try {
            HttpRequest.Builder request =
                    route.request(URI.create(target(query)))
                            .timeout(timeout)
                            .header("content-type", "application/json")
                            .header("accept", "application/json")
                            .POST(json);
            String credentials = authorization.value();
            if (!credentials.isEmpty()) {
                request.header("authorization", credentials);
            }
            answer = send(connector.client(), request.build());
        } catch (IOException | IllegalArgumentException unreachable) {
            throw failure(query, unreachable);
        } catch (GeneralSecurityException unreadable) {
            throw new WebhookCallException(
                    "its caBundle can't be read: " + unreadable.getMessage(), unreadable);
        }
        return read(answer);
    }

    private String target(String query) {
        return query.isEmpty() ? address : address + "?" + query;
    }

    /// The failure of a call that has got no answer.
    WebhookCallException failure(String query, Exception cause) {
        String target = target(query);
        return new WebhookCallException(
                "Post \"" + target + "\": " + reason(target, cause), cause, isReset(cause));
    }

    /// A connection that was idle may have been closed at the other end in this moment. A review
    /// changes nothing there, so it is sent again.
    private HttpResponse<byte[]> send(HttpClient client, HttpRequest request)
            throws IOException, InterruptedException {
        HttpResponse.BodyHandler<byte[]> body =
                BoundedBody.handler(maxAnswerBytes, request.timeout().orElseThrow());
        try {
            return client.send(request, body);
        } catch (HttpTimeoutException | ConnectException settled) {
            throw settled;
        } catch (IOException broken) {
            if (broken.getCause() instanceof GeneralSecurityException) {
                throw broken;
            }
            return client.send(request, body);
        }
    }

    private static byte[] read(HttpResponse<byte[]> answer) throws WebhookCallException {
        if (answer.statusCode() < OK || answer.statusCode() > LAST_SUCCESS) {
            throw new WebhookCallException(
                    answer.statusCode() == NOT_FOUND
                            ? "the server could not find the requested resource"
                            : "an error on the server (\""
                                    + text(answer.body())
                                    + "\") has prevented the request from succeeding: status "
                                    + answer.statusCode(),
                    isTemporary(answer),
                    answer.statusCode());
        }
        return answer.body();
    }

    /// Whether kube-apiserver would send a review again.
    private static boolean isTemporary(HttpResponse<?> answer) {
        int status = answer.statusCode();
        return status == TOO_MANY_REQUESTS
                || (status >= FIRST_SERVER_ERROR && status != UNAVAILABLE)
                || answer.headers().firstValue("retry-after").orElse("").matches("0*[1-9][0-9]*");
    }

    /// The JDK tells a reset connection from other failures only by the message.
    private static boolean isReset(Throwable failure) {
        Throwable cause = failure.getCause();
        return String.valueOf(failure.getMessage()).contains("Connection reset")
                || (cause != null && isReset(cause));
    }

    /// The beginning of a body that says what is wrong.
    private static String text(byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8).strip();
        return text.isEmpty() ? "unknown" : text.substring(0, Math.min(text.length(), PREFIX));
    }

    /// The texts of Go, which people search for.
    private static String reason(String target, Exception failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof UnresolvedAddressException) {
                return "dial tcp: lookup " + URI.create(target).getHost() + ": no such host";
            }
            if (each instanceof CertPathValidatorException
                    || each instanceof CertPathBuilderException) {
                return "tls: failed to verify certificate: x509: " + each.getMessage();
            }
        }
        return switch (failure) {
            case HttpTimeoutException _ -> "context deadline exceeded";
            case ConnectException _ ->
                    "dial tcp " + authority(target) + ": connect: connection refused";
            default ->
                    Optional.ofNullable(failure.getMessage())
                            .orElse(failure.getClass().getSimpleName());
        };
    }

    private static String authority(String target) {
        return String.valueOf(URI.create(target).getRawAuthority());
    }
}
