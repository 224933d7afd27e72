package io.leme.gateway.kubeconfig;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.outbound.TlsLibrary;
import io.leme.gateway.webhook.WebhookClient;
import io.leme.gateway.webhook.WebhookUser;
import io.leme.machinery.meta.status.GoText;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// One context of a user's kubeconfig files.
public final class ClientKubeconfig {
    private final ConfigField context;
    private final ConfigField cluster;
    private final ConfigField user;

    /// @param server the URL, which may have a path
    public record Connection(
            String server,
            DialOptions options,
            TlsLibrary library,
            WebhookClient.AuthorizationHeader authorization) {}

    /// A program that prints an `ExecCredential`.
    ///
    /// @param command the program and its arguments
    /// @param cluster what the program is told about the cluster, if it asks for that
    public record ExecPlugin(
            List<String> command,
            Map<String, String> environment,
            String apiVersion,
            String interactiveMode,
            String installHint,
            Optional<ObjectNode> cluster) {}

    private ClientKubeconfig(KubeconfigEntries entries, ConfigField context) {
        this.context = context;
        context.at("cluster").requiredText();
        this.cluster = entries.named("cluster", context.at("cluster"));
        ConfigField name = context.at("user");
        this.user = name.hasText() ? entries.named("user", name) : name;
        context.requireValid();
    }

    /// @param paths at least one
    /// @param contextName empty for the current context
    /// @throws ConfigFileException if a file can't be read, or the context is incomplete
    public static ClientKubeconfig read(List<Path> paths, String contextName) {
        var entries = KubeconfigEntries.read(paths);
        String name = contextName.isEmpty() ? entries.currentContext().text() : contextName;
        Optional<ConfigField> context = entries.find("context", name);
        entries.files().forEach(ConfigField::requireValid);
        if (name.isEmpty() || context.isEmpty()) {
            throw new ConfigFileException(
                    paths.getFirst(),
                    name.isEmpty()
                            ? "there is no current context; name one with --context"
                            : "there is no context " + GoText.quoted(name));
        }
        return new ClientKubeconfig(entries, context.get());
    }

    public boolean userHas(String field) {
        return user.at(field).isPresent();
    }

    public boolean hasProxy() {
        return cluster.at("proxy-url").hasText();
    }

    public String clusterName() {
        return context.at("cluster").text();
    }

    /// @throws ConfigFileException if it can't be used
    public KubeconfigCluster cluster() {
        KubeconfigCluster read = KubeconfigCluster.read(cluster);
        cluster.requireValid();
        return read;
    }

    /// Empty if the context names none.
    public String namespace() {
        return context.at("namespace").text();
    }

    /// The headers by which the user acts as another.
    public Map<String, List<String>> impersonation() {
        Map<String, List<String>> headers = new LinkedHashMap<>();
        ConfigField fields = user;
        headers.put("Impersonate-User", List.of(fields.at("as").text()));
        headers.put("Impersonate-Uid", List.of(fields.at("as-uid").text()));
        headers.put("Impersonate-Group", fields.at("as-groups").texts());
        ConfigField extra = fields.at("as-user-extra").object();
        extra.value()
                .forEachEntry((key, _) ->
                        headers.put(
                                "Impersonate-Extra-"
                                        + URLEncoder.encode(key, StandardCharsets.UTF_8)
                                                .replace("+", "%20"),
                                extra.at(key).texts()));
        headers.values().removeIf(values -> values.stream().allMatch(String::isEmpty));
        fields.requireValid();
        return headers;
    }

    /// Empty also if the user has other credentials, which kubectl prefers too.
    public Optional<ExecPlugin> execPlugin() {
        ConfigField exec = user.at("exec").object();
        if (!exec.isPresent()
                || Stream.of(
                                "token",
                                "tokenFile",
                                "username",
                                "client-certificate",
                                "client-certificate-data")
                        .anyMatch(name -> user.at(name).hasText())) {
            return Optional.empty();
        }
        String program = exec.at("command").requiredText();
        List<String> command = new ArrayList<>(exec.at("args").texts());
        boolean isRelative = program.contains("/") && !program.startsWith("/");
        command.addFirst(
                isRelative
                        ? user.source().file().toAbsolutePath().getParent() + "/" + program
                        : program);
        Map<String, String> environment = new LinkedHashMap<>();
        exec.at("env")
                .elements()
                .forEach(each ->
                        environment.put(each.at("name").requiredText(), each.at("value").text()));
        String group = "client.authentication.k8s.io/";
        ConfigField mode = exec.at("interactiveMode");
        var plugin =
                new ExecPlugin(
                        command,
                        environment,
                        exec.at("apiVersion").oneOf(List.of(group + "v1", group + "v1beta1")),
                        mode.hasText()
                                ? mode.oneOf(List.of("Never", "IfAvailable", "Always"))
                                : "IfAvailable",
                        exec.at("installHint").text(),
                        exec.at("provideClusterInfo").flag(false)
                                ? Optional.of(clusterInfo())
                                : Optional.empty());
        exec.requireValid();
        return Optional.of(plugin);
    }

    /// @param execStatus of the credential that the [#execPlugin] has printed
    /// @throws ConfigFileException if the cluster or the credentials can't be used
    public WebhookUser credentials(Optional<JsonNode> execStatus) {
        return credentials(cluster(), execStatus);
    }

    private WebhookUser credentials(KubeconfigCluster server, Optional<JsonNode> execStatus) {
        ConfigField fields = execStatus.map(this::printedCredentials).orElse(user);
        if (fields.at("auth-provider").isPresent()) {
            fields.at("auth-provider").forbidden("not supported; use an exec plugin");
        }
        WebhookUser credentials = new KubeconfigUser(fields).credentials(server.isSecure());
        fields.requireValid();
        return credentials;
    }

    /// Prepares requests with the [#cluster] and the [#credentials].
    public Connection connect(Optional<JsonNode> execStatus) {
        Optional<HttpUrl> proxy = cluster.at("proxy-url").parsed(HttpUrl::parseProxy);
        KubeconfigCluster server = cluster();
        WebhookUser credentials = credentials(server, execStatus);
        var options =
                new DialOptions(
                        server.authorities(),
                        credentials.identity().get(),
                        server.serverName(),
                        Optional.empty(),
                        proxy.or(() -> proxyOfJvm(server.server())),
                        false);
        return new Connection(
                server.server().toString(), options, library(options), credentials.authorization());
    }

    /// The one that properties such as `https.proxyHost` name.
    private static Optional<HttpUrl> proxyOfJvm(HttpUrl server) {
        return ProxySelector.getDefault().select(URI.create(server.origin().toString())).stream()
                .findFirst()
                .filter(proxy -> proxy.type() == Proxy.Type.HTTP)
                .map(proxy -> HttpUrl.of("http", (InetSocketAddress) proxy.address()));
    }

    /// Takes the quicker one only for `leme up`, whose keys it is known to support. A user's key
    /// may be of any kind there too.
    private TlsLibrary library(DialOptions options) {
        List<X509Certificate> known = new ArrayList<>(options.authorities().orElse(List.of()));
        boolean isOfUp =
                clusterName().equals("leme") && !known.isEmpty() && options.proxy().isEmpty();
        options.identity().ifPresent(own -> known.add(own.certificate()));
        return isOfUp && known.stream().allMatch(ClientKubeconfig::hasCommonKey)
                ? TlsLibrary.BORINGSSL
                : TlsLibrary.JDK;
    }

    private static boolean hasCommonKey(X509Certificate certificate) {
        PublicKey key = certificate.getPublicKey();
        return key instanceof ECKey curve
                ? curve.getParams().getOrder().bitLength() == 256
                : key.getAlgorithm().equals("RSA");
    }

    /// The credentials of a plugin in the form of those in a file.
    private ConfigField printedCredentials(JsonNode status) {
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        fields.put("token", status.path("token").asText(""));
        fields.put(
                "client-certificate-data", base64(status.path("clientCertificateData").asText("")));
        fields.put("client-key-data", base64(status.path("clientKeyData").asText("")));
        return new ConfigField(user.at("exec").path(), fields, user.source());
    }

    private ObjectNode clusterInfo() {
        ConfigField fields = cluster;
        ObjectNode info = JsonNodeFactory.instance.objectNode();
        Stream.of("server", "tls-server-name", "insecure-skip-tls-verify", "proxy-url")
                .filter(name -> fields.at(name).isPresent())
                .forEach(name -> info.set(name, fields.at(name).value()));
        KubeconfigUser.pem(fields, "certificate-authority", (_, pem) -> base64(pem))
                .ifPresent(pem -> info.put("certificate-authority-data", pem));
        fields.at("extensions").elements().stream()
                .filter(each -> each.at("name").text().equals("client.authentication.k8s.io/exec"))
                .forEach(each -> info.set("config", each.at("extension").value()));
        return info;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
