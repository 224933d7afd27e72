package io.leme.gateway.kubeconfig;

import io.leme.common.file.ReloadedFile;
import io.leme.common.tls.Identity;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.configfile.ConfigSource;
import io.leme.gateway.webhook.WebhookClient;
import io.leme.gateway.webhook.WebhookUser;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the credentials of a kubeconfig's user. The files that they name may be rotated.
///
/// @param user receives the errors
record KubeconfigUser(ConfigField user) {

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
        var chain = pem(user, "client-certificate", PemFiles::certificates);
        var key = pem(user, "client-key", PemFiles::privateKey);
        Optional<Identity> identity = chain.flatMap(all -> key.map(own -> new Identity(all, own)));
        if (chain.isPresent() && identity.filter(Identity::isPair).isEmpty()) {
            user.at("client-key").required("the key of the client certificate");
        }
        Optional<Path> chainFile = user.at("client-certificate").siblingFile();
        Optional<Path> keyFile = user.at("client-key").siblingFile();
        if (identity.isEmpty() || chainFile.isEmpty() || keyFile.isEmpty()) {
            return () -> identity;
        }
        var files = new IdentityFiles(chainFile.get(), keyFile.get());
        var rotated =
                ReloadedFile.startingWith(
                        identity.get(), files::readPair, files.certificate(), files.key());
        return () -> Optional.of(rotated.latest());
    }

    /// Reads the field `NAME-data` or the file in the field `NAME`.
    static <T> Optional<T> pem(
            ConfigField parent, String name, BiFunction<String, String, T> parser) {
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
            return field.siblingFile()
                    .map(each -> parser.apply(each.toString(), ConfigSource.read(each)));
        } catch (PkiException | ConfigFileException unusable) {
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
        Optional<Path> tokenFile = user.at("tokenFile").siblingFile();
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
        try {
            var token = ReloadedFile.of(_ -> token(tokenFile), tokenFile);
            return () -> "Bearer " + token.latest();
        } catch (ConfigFileException unusable) {
            user.at("tokenFile").invalidWithoutValue(String.valueOf(unusable.getMessage()));
            return () -> "";
        }
    }

    private static String token(Path tokenFile) {
        String token = ConfigSource.read(tokenFile).strip();
        if (!TOKEN.matcher(token).matches()) {
            throw new ConfigFileException(tokenFile, NO_TOKEN);
        }
        return token;
    }
}
