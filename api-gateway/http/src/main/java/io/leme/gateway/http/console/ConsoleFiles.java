package io.leme.gateway.http.console;

import io.leme.common.digest.Digests;
import io.leme.gateway.http.ETagDocument;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.NotFoundPage;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.StatusReply;
import io.leme.machinery.meta.status.RouteErrors;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The static files of the console, which are resources of the module `console`. Anybody may read
/// them, because they hold nothing of the cluster.
///
/// Threads: any.
final class ConsoleFiles implements Handler {
    private static final String RESOURCES = "/io/leme/console/";
    private static final String INDEX = "index.html";
    private static final Pattern NAME =
            Pattern.compile("(?:lib/)?\\w[\\w.-]{0,63}\\.(?<extension>html|js|css|svg)");
    private static final Pattern IMPORT_MAP =
            Pattern.compile("<script type=\"importmap\">(.*?)</script>", Pattern.DOTALL);
    private static final Map<String, String> TYPES =
            Map.of(
                    "html", "text/html; charset=utf-8",
                    "js", "text/javascript; charset=utf-8",
                    "css", "text/css; charset=utf-8",
                    "svg", "image/svg+xml");
    private static final String POLICY =
            "default-src 'none'; style-src 'self'; connect-src 'self';"
                    + " img-src 'self'; base-uri 'none'; form-action 'none';"
                    + " frame-ancestors 'none'; require-trusted-types-for 'script';"
                    + " script-src 'self'";

    /// Only files that exist are kept, which bounds it.
    private final Map<String, StaticFile> files = new ConcurrentHashMap<>();

    private final String backend;

    private record StaticFile(ETagDocument document, String policy) {}

    /// @param backend `gateway` or `store`, from which the page knows its views
    ConsoleFiles(String backend) {
        this.backend = backend;
    }

    @Override
    public Reply handle(Exchange exchange) {
        String name = exchange.request().path().substring(WebConsole.ROOT.length());
        StaticFile file = files.computeIfAbsent(name.isEmpty() ? INDEX : name, this::load);
        if (file == null) {
            return NotFoundPage.reply();
        }
        if (!Set.of("GET", "HEAD").contains(exchange.request().method())) {
            return StatusReply.json(RouteErrors.methodNotAllowed().status());
        }
        return file.document()
                .reply(exchange)
                .with("content-security-policy", file.policy())
                .with("x-content-type-options", "nosniff")
                .with("referrer-policy", "no-referrer")
                .with("cross-origin-opener-policy", "same-origin")
                .with("cross-origin-resource-policy", "same-origin")
                .with("cache-control", "no-cache");
    }

    private @Nullable StaticFile load(String name) {
        Matcher known = NAME.matcher(name);
        if (!known.matches()) {
            return null;
        }
        try (InputStream content = ConsoleFiles.class.getResourceAsStream(RESOURCES + name)) {
            if (content == null) {
                return null;
            }
            byte[] body = content.readAllBytes();
            if (name.equals(INDEX)) {
                body =
                        new String(body, StandardCharsets.UTF_8)
                                .replace("<body>", "<body data-backend=\"" + backend + "\">")
                                .getBytes(StandardCharsets.UTF_8);
            }
            String type = Objects.requireNonNull(TYPES.get(known.group("extension")));
            String inline = name.equals(INDEX) ? importMapSource(body) : "";
            return new StaticFile(new ETagDocument(type, body), POLICY + inline);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Allows the page's import map by its hash, because browsers take one only inline.
    private static String importMapSource(byte[] page) {
        Matcher map = IMPORT_MAP.matcher(new String(page, StandardCharsets.UTF_8));
        if (!map.find()) {
            return "";
        }
        // Browsers hash the text after they have normalized its line ends.
        String text = map.group(1).replace("\r\n", "\n");
        byte[] hash = Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8));
        return " 'sha256-" + Base64.getEncoder().encodeToString(hash) + "'";
    }
}
