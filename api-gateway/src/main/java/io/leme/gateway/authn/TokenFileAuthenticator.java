package io.leme.gateway.authn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Authenticates callers by a static table of tokens, in the format of kube-apiserver's
/// `--token-auth-file`: one line per user, `token,user,uid,"group1,group2"`, where the groups are
/// optional. The tokens are valid for the gateway as audience only.
///
/// Tokens are stored and looked up by their SHA-256, so that the duration of a look-up reveals
/// nothing about the correct characters of a guess.
public final class TokenFileAuthenticator implements Authenticator {
    private static final int MIN_FIELDS = 3;
    private static final int GROUPS_FIELD = 3;

    private final Map<String, User> userByDigest;
    private final TokenScope scope;

    private TokenFileAuthenticator(Map<String, User> userByDigest, TokenScope scope) {
        this.userByDigest = Map.copyOf(userByDigest);
        this.scope = scope;
    }

    /// Reads the file once.
    ///
    /// @param scope has the names of the gateway as an audience
    /// @throws IllegalArgumentException naming the file and its first invalid line
    public static TokenFileAuthenticator read(Path file, TokenScope scope) {
        try {
            return parse(file.toString(), Files.readString(file), scope);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " can't be read: " + e.getMessage(), e);
        }
    }

    static TokenFileAuthenticator parse(String source, String text, TokenScope scope) {
        Map<String, User> users = new HashMap<>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            if (line.isBlank()) {
                continue;
            }
            List<String> fields = fields(line);
            boolean complete =
                    fields.size() >= MIN_FIELDS
                            && !fields.get(0).isEmpty()
                            && !fields.get(1).isEmpty();
            if (!complete) {
                throw new IllegalArgumentException(
                        source + " line " + number + " is not: token,user,uid,\"groups\"");
            }
            if (users.put(TokenDigest.of(fields.get(0)), user(fields)) != null) {
                throw new IllegalArgumentException(
                        source + " line " + number + " repeats the token of another line");
            }
        }
        return new TokenFileAuthenticator(users, scope);
    }

    @Override
    public AuthenticationResult authenticate(Credentials credentials) {
        List<String> audiences = scope.matching(scope.audiences(), credentials.audiences());
        if (credentials.bearerToken().isEmpty() || audiences.isEmpty()) {
            return new AuthenticationResult.Absent();
        }
        User user = userByDigest.get(TokenDigest.of(credentials.bearerToken().get()));
        return user == null
                ? AuthenticationResult.INVALID_TOKEN
                : new AuthenticationResult.Known(user, audiences);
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
    private static List<String> fields(String line) {
        List<String> fields = new ArrayList<>();
        var field = new StringBuilder();
        boolean quoted = false;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '"' && quoted && i + 1 < line.length() && line.charAt(i + 1) == '"') {
                field.append('"');
                i++;
            } else if (c == '"') {
                quoted = !quoted;
            } else if (c == ',' && !quoted) {
                fields.add(field.toString().strip());
                field.setLength(0);
            } else {
                field.append(c);
            }
        }
        fields.add(field.toString().strip());
        return fields;
    }
}
