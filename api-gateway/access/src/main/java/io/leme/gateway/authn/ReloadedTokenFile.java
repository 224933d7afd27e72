package io.leme.gateway.authn;

import io.leme.machinery.meta.User;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows the file of a [TokenFileAuthenticator]. A token that leaves it loses its connections and
/// sessions too.
///
/// Unlike other reloaded files, an invalid one does not leave its previous content in force,
/// because that would keep a deleted token: only the lines that it still has stay.
///
/// Threads: any authenticates, and one reloads.
public final class ReloadedTokenFile implements Authenticator {
    /// Between two reloads. A change counts when both have seen it, so that a file which is being
    /// written or replaced ends no token.
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(ReloadedTokenFile.class);

    private final TokenScope scope;
    private volatile TokenFileAuthenticator table;
    private String inForce;
    private Content lastRead;
    private Content lastApplied;

    /// @param failure why the file can't be read; empty if it can
    private record Content(String text, String failure) {}

    private record Check(ReloadedTokenFile source, String digest, User user)
            implements RevocationCheck {
        @Override
        public Status status() {
            return source.table.grants(digest, user) ? Status.GOOD : Status.REVOKED;
        }
    }

    /// @throws IllegalArgumentException as [TokenFileAuthenticator#read] does
    public ReloadedTokenFile(Path file, TokenScope scope) {
        this.scope = scope;
        this.inForce = TokenFileAuthenticator.text(file);
        this.table = TokenFileAuthenticator.parse(file.toString(), inForce, scope);
        this.lastRead = new Content(inForce, "");
        this.lastApplied = lastRead;
    }

    @Override
    public AuthenticationResult authenticate(Credentials credentials) {
        return table.authenticate(credentials, (digest, user) -> new Check(this, digest, user));
    }

    /// @param file the one that is in force now; empty to end all tokens
    public void reload(Optional<Path> file) {
        Content content = read(file);
        boolean isSettled = content.equals(lastRead);
        lastRead = content;
        if (!isSettled || content.equals(lastApplied)) {
            return;
        }
        lastApplied = content;
        String name = file.map(Path::toString).orElse("--token-auth-file");
        try {
            use(name, content.text());
            if (content.failure().isEmpty()) {
                LOG.info("Reloaded {}", name);
            } else {
                LOG.warn("{}. Its tokens are refused", content.failure());
            }
        } catch (IllegalArgumentException mistake) {
            Set<String> kept = content.text().lines().collect(Collectors.toSet());
            use(name, inForce.lines().filter(kept::contains).collect(Collectors.joining("\n")));
            LOG.warn("{}. Only the tokens of unchanged lines work", mistake.getMessage());
        }
    }

    private void use(String name, String text) {
        table = TokenFileAuthenticator.parse(name, text, scope);
        inForce = text;
    }

    private static Content read(Optional<Path> file) {
        try {
            return new Content(file.map(TokenFileAuthenticator::text).orElse(""), "");
        } catch (IllegalArgumentException unreadable) {
            return new Content("", String.valueOf(unreadable.getMessage()));
        }
    }
}
