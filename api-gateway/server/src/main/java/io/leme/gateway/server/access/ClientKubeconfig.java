package io.leme.gateway.server.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.webhook.WebhookClient;
import io.leme.gateway.webhook.WebhookUser;
import io.leme.machinery.meta.status.GoText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One context of a user's kubeconfig files, which are merged as kubectl does: the first file that
/// has a current context, or an entry of some name, provides all of it.
public final class ClientKubeconfig {
    private final Section context;
    private final Section cluster;
    private final Section user;

    /// A part of one of the files, to which its paths are relative.
    private record Section(Path file, ConfigField field) {}

    /// @param server the URL, which may have a path
    /// @param client has the settings for TLS and the proxy

    public record Connection(
            String server,
            HttpClient.Builder client,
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

    private ClientKubeconfig(List<Section> files, Section context) {
        this.context = context;
        context.field().at("cluster").requiredText();
        this.cluster = named(files, "cluster", context, context.field().at("cluster"));
        this.user = named(files, "user", context, context.field().at("user"));
        context.field().requireValid();
    }

    /// @param paths at least one
    /// @param contextName empty for the current context
    /// @throws AccessFileException if a file can't be read, or the context is incomplete
    public static ClientKubeconfig read(List<Path> paths, String contextName) {
        List<Section> files =
                paths.stream()
                        .map(each ->
                                new Section(
                                        each,
                                        ConfigField.parse(each, ReloadedFile.read(each)).object()))
                        .toList();
        String name =
                Stream.concat(
                                Stream.of(contextName),
                                files.stream()
                                        .map(each -> each.field().at("current-context").text()))
                        .filter(each -> !each.isEmpty())
                        .findFirst()
                        .orElse("");
        Optional<Section> context = find(files, "context", name);
        files.forEach(each -> each.field().requireValid());
        String problem =
                name.isEmpty()
                        ? "there is no current context; name one with --context"
                        : "there is no context " + GoText.quoted(name);
        return new ClientKubeconfig(
                files,
                context.orElseThrow(() -> new AccessFileException(paths.getFirst(), problem)));
    }

    /// Empty if the context names none.
    public String namespace() {
        return context.field().at("namespace").text();
    }

    /// The headers by which the user acts as another.
    public Map<String, List<String>> impersonation() {
        Map<String, List<String>> headers = new LinkedHashMap<>();
        ConfigField fields = user.field();
        headers.put("Impersonate-User", List.of(fields.at("as").text()));
        headers.put("Impersonate-Uid", List.of(fields.at("as-uid").text()));
        headers.put("Impersonate-Group", texts(fields.at("as-groups")));
        ConfigField extra = fields.at("as-user-extra").object();
        extra.value()
                .forEachEntry((key, _) ->
                        headers.put(
                                "Impersonate-Extra-"
                                        + URLEncoder.encode(key, StandardCharsets.UTF_8)
                                                .replace("+", "%20"),
                                texts(extra.at(key))));
        headers.values().removeIf(values -> values.stream().allMatch(String::isEmpty));
        fields.requireValid();
        return headers;
    }

    /// Empty also if the user has other credentials, which kubectl prefers too.
    public Optional<ExecPlugin> execPlugin() {
        ConfigField exec = user.field().at("exec").object();
        if (!exec.isPresent()
                || Stream.of(
                                "token",
                                "tokenFile",
                                "username",
                                "client-certificate",
                                "client-certificate-data")
                        .anyMatch(name -> user.field().at(name).hasText())) {
            return Optional.empty();
        }
        String program = exec.at("command").requiredText();
        List<String> command = new ArrayList<>(texts(exec.at("args")));
        boolean isRelative = program.contains("/") && !program.startsWith("/");
        command.addFirst(
                isRelative ? user.file().toAbsolutePath().getParent() + "/" + program : program);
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
    /// @throws AccessFileException if the cluster or the credentials can't be used
    public Connection connect(Optional<JsonNode> execStatus) {
        KubeconfigCluster server = KubeconfigCluster.read(cluster.file(), cluster.field());
        Optional<InetSocketAddress> proxy = proxy();
        cluster.field().requireValid();
        ConfigField fields = execStatus.map(this::printedCredentials).orElse(user.field());
        if (fields.at("auth-provider").isPresent()) {
            fields.at("auth-provider").forbidden("not supported; use an exec plugin");
        }
        WebhookUser credentials =
                new KubeconfigUser(user.file(), fields).credentials(server.isSecure());
        fields.requireValid();
        try {
            HttpClient.Builder client = server.client(credentials.identity().get());
            proxy.ifPresent(address -> client.proxy(ProxySelector.of(address)));
            return new Connection(server.server().toString(), client, credentials.authorization());
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new AccessFileException(cluster.file(), e);
        }
    }

    private Optional<InetSocketAddress> proxy() {
        ConfigField field = cluster.field().at("proxy-url");
        if (!field.hasText()) {
            return Optional.empty();
        }
        var url = Pattern.compile("http://([^/@]+):(\\d{1,5})/?").matcher(field.text());
        if (!url.matches() || Integer.parseInt(url.group(2)) > 0xFFFF) {
            field.invalidWithoutValue("only http://HOST:PORT is supported");
            return Optional.empty();
        }
        return Optional.of(new InetSocketAddress(url.group(1), Integer.parseInt(url.group(2))));
    }

    /// The credentials of a plugin in the form of those in a file.
    private ConfigField printedCredentials(JsonNode status) {
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        fields.put("token", status.path("token").asText(""));
        fields.put(
                "client-certificate-data", base64(status.path("clientCertificateData").asText("")));
        fields.put("client-key-data", base64(status.path("clientKeyData").asText("")));
        return new ConfigField(user.field().at("exec").path(), fields, user.field().source());
    }

    private ObjectNode clusterInfo() {
        ConfigField fields = cluster.field();
        ObjectNode info = JsonNodeFactory.instance.objectNode();
        Stream.of("server", "tls-server-name", "insecure-skip-tls-verify", "proxy-url")
                .filter(name -> fields.at(name).isPresent())
                .forEach(name -> info.set(name, fields.at(name).value()));
        KubeconfigUser.pem(cluster.file(), fields, "certificate-authority", (_, pem) -> base64(pem))
                .ifPresent(pem -> info.put("certificate-authority-data", pem));
        fields.at("extensions").elements().stream()
                .filter(each -> each.at("name").text().equals("client.authentication.k8s.io/exec"))
                .forEach(each -> info.set("config", each.at("extension").value()));
        return info;
    }

    private static Section named(
            List<Section> files, String kind, Section context, ConfigField name) {
        Optional<Section> found = find(files, kind, name.text());
        if (found.isEmpty() && name.hasText()) {
            name.invalid("there is no such " + kind);
        }
        return found.orElse(
                new Section(
                        context.file(),
                        new ConfigField(kind, MissingNode.getInstance(), name.source())));
    }

    private static Optional<Section> find(List<Section> files, String kind, String name) {
        for (Section file : files) {
            for (ConfigField each : file.field().at(kind + "s").elements()) {
                if (!name.isEmpty() && each.at("name").text().equals(name)) {
                    return Optional.of(new Section(file.file(), each.at(kind).object()));
                }
            }
        }
        return Optional.empty();
    }

    private static List<String> texts(ConfigField list) {
        return list.elements().stream().map(ConfigField::text).toList();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
