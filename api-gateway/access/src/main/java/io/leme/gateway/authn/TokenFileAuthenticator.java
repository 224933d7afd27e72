package io.leme.gateway.authn;

import io.leme.common.digest.Digests;
import io.leme.machinery.meta.User;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Authenticates callers by a static table of tokens, in the format of kube-apiserver's
/// `--token-auth-file`: one line per user, `token,user,uid,"group1,group2"`, where the groups are
/// optional. A line that begins with `#` is a comment. The tokens are valid for the gateway as
/// audience only.
///
/// Tokens are stored and looked up by their SHA-256, so that the duration of a look-up reveals
/// nothing about the correct characters of a guess.
public final class TokenFileAuthenticator implements Authenticator {
    private static final int MIN_FIELDS = 3;
    private static final int GROUPS_FIELD = 3;
    private static final Pattern FIELD =
            Pattern.compile(
                    "(?:\\s*\"(?<quoted>(?:[^\"]++|\"\")*+)\"\\s*"
                            + "|(?<bare>[^\",]*+))(?:(?<comma>,)|\\z)");

    private final Map<String, User> userByDigest;
    private final TokenScope scope;

    private TokenFileAuthenticator(Map<String, User> userByDigest, TokenScope scope) {
        this.userByDigest = Map.copyOf(userByDigest);
        this.scope = scope;
    }

    /// Reads the file once.
    ///
    /// @param scope has the names of the gateway as an audience
    /// @throws IllegalArgumentException naming the file and its first invalid line, of which it
    ///   shows nothing
    public static TokenFileAuthenticator read(Path file, TokenScope scope) {
        return parse(file.toString(), text(file), scope);
    }

    static String text(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " can't be read: " + e.getMessage(), e);
        }
    }

    static TokenFileAuthenticator parse(String source, String text, TokenScope scope) {
        Map<String, User> users = new HashMap<>();
        int number = 0;
        for (String line : text.replaceFirst("^\\uFEFF", "").lines().toList()) {
            number++;
            if (line.isBlank() || line.stripLeading().startsWith("#")) {
                continue;
            }
            String place = source + " line " + number;
            if (line.contains("\uFFFD")) {
                throw new IllegalArgumentException(place + " is not UTF-8");
            }
            List<String> fields = fields(place, line);
            boolean complete =
                    fields.size() >= MIN_FIELDS
                            && !fields.get(0).isEmpty()
                            && !fields.get(1).isEmpty();
            if (!complete) {
                throw new IllegalArgumentException(place + " is not: token,user,uid,\"groups\"");
            }
            if (users.put(Digests.sha256Hex(fields.get(0)), user(fields)) != null) {
                throw new IllegalArgumentException(place + " repeats the token of another line");
            }
        }
        return new TokenFileAuthenticator(users, scope);
    }

    @Override
    public AuthenticationResult authenticate(Credentials credentials) {
        return authenticate(credentials, (_, _) -> RevocationCheck.NONE);
    }

    /// @param check is made from the digest of a valid token, and its user
    AuthenticationResult authenticate(
            Credentials credentials, BiFunction<String, User, RevocationCheck> check) {
        List<String> audiences = scope.matching(scope.audiences(), credentials.audiences());
        if (credentials.bearerToken().isEmpty() || audiences.isEmpty()) {
            return new AuthenticationResult.Absent();
        }
        String digest = Digests.sha256Hex(credentials.bearerToken().get());
        User user = userByDigest.get(digest);
        return user == null
                ? AuthenticationResult.INVALID_TOKEN
                : new AuthenticationResult.Known(
                        user, audiences, check.apply(digest, user), Instant.MAX);
    }

    boolean grants(String digest, User user) {
        return user.equals(userByDigest.get(digest));
    }

    public boolean hasUser(String name) {
        return userByDigest.values().stream().anyMatch(user -> user.name().equals(name));
    }

    private static User user(List<String> fields) {
        String groups = fields.size() > GROUPS_FIELD ? fields.get(GROUPS_FIELD) : "";
        List<String> names =
                Stream.of(groups.split(",", -1))
                        .map(String::strip)
                        .filter(each -> !each.isEmpty())
                        .toList();
        return User.authenticated(fields.get(1), fields.get(2), names);
    }

    /// Splits at commas outside double quotes; a doubled quote inside quotes stands for one.
    private static List<String> fields(String place, String line) {
        List<String> fields = new ArrayList<>();
        Matcher field = FIELD.matcher(line);
        while (field.lookingAt()) {
            String quoted = field.group("quoted");
            fields.add(
                    (quoted == null ? field.group("bare") : quoted.replace("\"\"", "\"")).strip());
            if (field.group("comma") == null) {
                return fields;
            }
            field.region(field.end(), line.length());
        }
        throw new IllegalArgumentException(
                place + " has a quote that is not closed, or that is not around a whole field");
    }
}
