package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.authn.ServiceAccountTokens;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A subject of a binding. A service account is represented by the user that its tokens
/// authenticate.
///
/// @param name of the user or group
record Subject(Kind kind, String name) {
    enum Kind {
        USER,
        GROUP
    }

    /// All subjects that include this user.
    static List<Subject> of(User user) {
        List<Subject> subjects = new ArrayList<>(List.of(new Subject(Kind.USER, user.name())));
        user.groups().forEach(group -> subjects.add(new Subject(Kind.GROUP, group)));
        return subjects;
    }

    /// @param json subject of a binding
    /// @param namespace namespace of the binding, and default for service accounts
    /// @return empty for an invalid subject
    static Optional<Subject> read(JsonNode json, String namespace) {
        String name = json.path("name").asText("");
        if (name.isEmpty()) {
            return Optional.empty();
        }
        return switch (json.path("kind").asText("")) {
            case "User" -> Optional.of(new Subject(Kind.USER, name));
            case "Group" -> Optional.of(new Subject(Kind.GROUP, name));
            case "ServiceAccount" -> {
                var account = new NamespacedName(home(json, namespace), name);
                yield Optional.of(new Subject(Kind.USER, ServiceAccountTokens.userName(account)));
            }
            default -> Optional.empty();
        };
    }

    /// Describes a subject in the reason of a decision.
    static String describe(JsonNode json, String namespace) {
        String kind = json.path("kind").asText("");
        String name = json.path("name").asText("");
        String fullName = kind.equals("ServiceAccount") ? name + "/" + home(json, namespace) : name;
        return "%s \"%s\"".formatted(kind, fullName);
    }

    private static String home(JsonNode account, String ofBinding) {
        String named = account.path("namespace").asText("");
        return named.isEmpty() ? ofBinding : named;
    }
}
