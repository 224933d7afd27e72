package io.leme.machinery.meta;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// An authenticated or anonymous caller, as seen by authorization, admission and audit.
///
/// @param name empty only in an access review that asks about groups
/// @param uid empty if the credentials contain none
/// @param groups in the order of the credentials
/// @param extra more about the user, such as the pod that a token belongs to; sorted by key
public record User(
        String name, String uid, List<String> groups, SortedMap<String, List<String>> extra) {
    /// The group of all authenticated users.
    public static final String AUTHENTICATED = "system:authenticated";

    /// The group of all users without credentials.
    public static final String UNAUTHENTICATED = "system:unauthenticated";

    /// The group whose members may do everything, regardless of policies.
    public static final String MASTERS = "system:masters";

    /// The group of kubelets.
    public static final String NODES = "system:nodes";

    /// The user of requests without credentials.
    public static final User ANONYMOUS = new User("system:anonymous", "", List.of(UNAUTHENTICATED));

    /// The gateway itself, for bootstrap and its controllers.
    public static final User GATEWAY = new User("system:apiserver", "", List.of(MASTERS));

    public User {
        groups = List.copyOf(groups);
        SortedMap<String, List<String>> copy = new TreeMap<>();
        extra.forEach((key, values) -> copy.put(key, List.copyOf(values)));
        extra = Collections.unmodifiableSortedMap(copy);
    }

    /// A user without extra attributes.
    public User(String name, String uid, List<String> groups) {
        this(name, uid, groups, Collections.emptySortedMap());
    }

    /// The same user with additional extra attributes.
    public User with(Map<String, List<String>> more) {
        SortedMap<String, List<String>> all = new TreeMap<>(extra);
        all.putAll(more);
        return new User(name, uid, groups, all);
    }

    /// A user with valid credentials. It is in [#AUTHENTICATED] unless they say the opposite.
    public static User authenticated(String name, String uid, List<String> groups) {
        if (name.equals(ANONYMOUS.name())
                || groups.contains(UNAUTHENTICATED)
                || groups.contains(AUTHENTICATED)) {
            return new User(name, uid, groups);
        }
        return new User(
                name, uid, Stream.concat(groups.stream(), Stream.of(AUTHENTICATED)).toList());
    }

    /// The user that a service account is.
    public static User serviceAccount(String namespace, String name) {
        return new User(
                "system:serviceaccount:" + namespace + ":" + name,
                "",
                List.of(
                        "system:serviceaccounts",
                        "system:serviceaccounts:" + namespace,
                        AUTHENTICATED));
    }

    /// Writes the fields of a `UserInfo`, as reviews and webhooks have them.
    public void writeTo(ObjectNode userInfo) {
        userInfo.put("username", name);
        JsonFields.putUnlessEmpty(userInfo, "uid", uid);
        groups.forEach(userInfo.putArray("groups")::add);
        if (!extra.isEmpty()) {
            ObjectNode all = userInfo.putObject("extra");
            extra.forEach((key, values) -> values.forEach(all.putArray(key)::add));
        }
    }
}
