package io.leme.gateway.server.access;

import io.leme.gateway.webhook.WebhookClient;
import io.leme.gateway.webhook.WebhookUser;
import io.leme.machinery.pki.Identity;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the credentials of a kubeconfig's user. The files that they name may be rotated.
///
/// @param file the kubeconfig, to which paths are relative
/// @param user receives the errors
record KubeconfigUser(Path file, ConfigField user) {
    private static final Logger LOG = LoggerFactory.getLogger(KubeconfigUser.class);

    /// The JDK's HTTP client refuses other texts with an error that quotes them.
    private static final Pattern TOKEN = Pattern.compile("\\p{Print}+");

    private static final String NO_TOKEN = "must be one line of printable ASCII";

    /// @param secure whether the connection has TLS; as in Kubernetes, no header is sent otherwise
    WebhookUser read(boolean secure) {
        Stream.of("exec", "auth-provider", "as")
                .map(user::at)
                .filter(ConfigField::isPresent)
                .forEach(each -> each.forbidden("not supported"));
        return credentials(secure);
    }

    /// Like [#read], but passes over the fields that webhooks don't support.
    WebhookUser credentials(boolean secure) {
        WebhookClient.AuthorizationHeader authorization = secure ? authorization() : () -> "";
        return new WebhookUser(identity(), authorization);
    }

    private Supplier<Optional<Identity>> identity() {
        var chain = pem(file, user, "client-certificate", PemFiles::certificates);
        var key = pem(file, user, "client-key", PemFiles::privateKey);
        Optional<Identity> identity = chain.flatMap(all -> key.map(own -> new Identity(all, own)));
        if (chain.isPresent() && identity.filter(Identity::isPair).isEmpty()) {
            user.at("client-key").required("the key of the client certificate");
        }
        Optional<Path> chainFile = path(file, user.at("client-certificate"));
        Optional<Path> keyFile = path(file, user.at("client-key"));
        return identity.isPresent() && chainFile.isPresent() && keyFile.isPresent()
                ? new RotatedIdentity(
                        new IdentityFiles(chainFile.get(), keyFile.get()), identity.get())
                : () -> identity;
    }

    /// A client certificate that follows its files. While they hold no pair, as between the writes
    /// of a rotation, the last one is used.
    private static final class RotatedIdentity implements Supplier<Optional<Identity>> {
        private final IdentityFiles files;
        private Identity identity;
        private String texts = "";

        RotatedIdentity(IdentityFiles files, Identity identity) {
            this.files = files;
            this.identity = identity;
        }

        @Override
        public synchronized Optional<Identity> get() {
            try {
                String now =
                        ReloadedFile.read(files.certificate()) + ReloadedFile.read(files.key());
                if (!now.equals(texts)) {
                    texts = now;
                    Identity read = files.read();
                    identity = read.isPair() ? read : identity;
                }
            } catch (PkiException | AccessFileException unusable) {
                LOG.debug("The previous certificate stays in use: {}", unusable.getMessage());
            }
            return Optional.of(identity);
        }
    }

    /// Reads the field `NAME-data` or the file in the field `NAME`.
    static <T> Optional<T> pem(
            Path file, ConfigField parent, String name, BiFunction<String, String, T> parser) {
        ConfigField data = parent.at(name + "-data");
        ConfigField field = data.hasText() ? data : parent.at(name);
        if (data.hasText() && parent.at(name).hasText()) {
            data.forbidden("may not be specified together with " + name);
            return Optional.empty();
        }
        try {
            if (data.hasText()) {
                byte[] text = Base64.getMimeDecoder().decode(data.text());
                return Optional.of(parser.apply("it", new String(text, StandardCharsets.UTF_8)));
            }
            return path(file, field)
                    .map(each -> parser.apply(each.toString(), ReloadedFile.read(each)));
        } catch (PkiException | AccessFileException unusable) {
            field.invalidWithoutValue(String.valueOf(unusable.getMessage()));
        } catch (IllegalArgumentException _) {
            field.invalidWithoutValue("is not Base64");
        }
        return Optional.empty();
    }

    private WebhookClient.AuthorizationHeader authorization() {
        if (user.at("token").hasText()
                && (user.at("username").hasText() || user.at("password").hasText())) {
            user.at("token").forbidden("may not be specified together with username or password");
        }
        Optional<Path> tokenFile = path(file, user.at("tokenFile"));
        if (tokenFile.isPresent()) {
            return rotated(tokenFile.get());
        }
        String token = user.at("token").text().strip();
        if (!token.isEmpty()) {
            if (!TOKEN.matcher(token).matches()) {
                user.at("token").invalidWithoutValue(NO_TOKEN);
            }
            return () -> "Bearer " + token;
        }
        String name = user.at("username").text();
        byte[] basic = (name + ":" + user.at("password").text()).getBytes(StandardCharsets.UTF_8);
        return () -> name.isEmpty() ? "" : "Basic " + Base64.getEncoder().encodeToString(basic);
    }

    /// A file with a token is read for each call, because such tokens are rotated. While it has
    /// none, the last one is sent, as in Kubernetes.
    private WebhookClient.AuthorizationHeader rotated(Path tokenFile) {
        var last = new AtomicReference<>("");
        try {
            last.set(token(tokenFile));
        } catch (AccessFileException unusable) {
            user.at("tokenFile").invalidWithoutValue(String.valueOf(unusable.getMessage()));
        }
        return () -> {
            try {
                last.set(token(tokenFile));
            } catch (AccessFileException unusable) {
                LOG.debug("The previous token stays in use: {}", unusable.getMessage());
            }
            return "Bearer " + last.get();
        };
    }

    private static String token(Path tokenFile) {
        String token = ReloadedFile.read(tokenFile).strip();
        if (!TOKEN.matcher(token).matches()) {
            throw new AccessFileException(tokenFile, NO_TOKEN);
        }
        return token;
    }

    private static Optional<Path> path(Path file, ConfigField field) {
        if (field.text().contains("\0")) {
            field.invalid("is no path");
            return Optional.empty();
        }
        return field.hasText() ? Optional.of(file.resolveSibling(field.text())) : Optional.empty();
    }
}
