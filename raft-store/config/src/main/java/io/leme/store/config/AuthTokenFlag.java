package io.leme.store.config;

import io.leme.store.config.flag.Flag;
import io.leme.store.config.flag.FlagValues;
import io.leme.store.config.flag.GoSyntax;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Parses `--auth-token`: `simple`, `jwt` with options, or nothing.
final class AuthTokenFlag {
    private static final String USUAL_TTL = "5m";

    private final FlagValues values;

    AuthTokenFlag(FlagValues values) {
        this.values = values;
    }

    AuthTokenSettings tokens() {
        List<String> words = FlagValues.words(values.exact(Flag.AUTH_TOKEN));
        if (words.isEmpty()) {
            values.warn("--auth-token is empty: nobody can log in with a password");
            return new AuthTokenSettings.None();
        }
        return switch (words.getFirst()) {
            case "simple" -> new AuthTokenSettings.Simple();
            case "jwt" -> signed(options(words.subList(1, words.size())));
            default -> {
                values.problem(
                        "--auth-token: '" + words.getFirst() + "' is neither simple nor jwt");
                yield new AuthTokenSettings.Simple();
            }
        };
    }

    /// Unknown options and empty ones have no effect, as in etcd.
    private Map<String, String> options(List<String> words) {
        Map<String, String> options = new HashMap<>();
        for (String word : words) {
            String[] parts = word.split("=", 2);
            if (parts.length == 1) {
                values.problem("--auth-token: '" + word + "' is not name=value");
            } else if (!List.of("pub-key", "priv-key", "sign-method", "ttl").contains(parts[0])) {
                values.warn("--auth-token: '" + parts[0] + "' is no option of jwt");
            } else if (!parts[1].isEmpty()) {
                options.put(parts[0], parts[1]);
            }
        }
        return options;
    }

    private AuthTokenSettings signed(Map<String, String> options) {
        String method = options.getOrDefault("sign-method", "");
        if (method.isEmpty()) {
            values.problem("--auth-token: jwt needs a sign-method");
        }
        Optional<Duration> ttl = GoSyntax.duration(options.getOrDefault("ttl", USUAL_TTL));
        if (ttl.isEmpty()) {
            values.problem("--auth-token: the ttl of jwt is not a duration such as 5m");
        } else if (!ttl.get().isPositive()) {
            values.warn("--auth-token: with this ttl, tokens have expired when they are issued");
        }
        return new AuthTokenSettings.Signed(
                Optional.ofNullable(options.get("pub-key")).map(Path::of),
                Optional.ofNullable(options.get("priv-key")).map(Path::of),
                method,
                ttl.orElse(Duration.ZERO));
    }
}
