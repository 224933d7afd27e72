package io.leme.gateway.http.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.http.TestRequest;
import io.leme.machinery.meta.User;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Whom `Impersonate-*` headers name.
class ImpersonationHeadersTest {
    @Test
    void headersNameAUserWithUidGroupsAndExtra() {
        ImpersonationHeaders headers =
                read(Map.of(
                                "impersonate-user", List.of("jane"),
                                "impersonate-uid", List.of("12"),
                                "impersonate-group", List.of("dev", "ops"),
                                "impersonate-extra-scopes", List.of("view", "edit"),
                                "impersonate-extra-example.com%2fteam", List.of("a"),
                                "impersonate-extra-50%+", List.of("b")))
                        .orElseThrow();

        assertThat(headers.user(ImpersonationMode.LEGACY))
                .isEqualTo(
                        new User(
                                "jane",
                                "12",
                                List.of("dev", "ops", "system:authenticated"),
                                new TreeMap<>(
                                        Map.of(
                                                "scopes", List.of("view", "edit"),
                                                "example.com/team", List.of("a"),
                                                "50%+", List.of("b")))));
    }

    @ParameterizedTest
    @CsvSource({
        "system:anonymous,'',system:unauthenticated",
        "system:anonymous,dev,dev system:unauthenticated",
        "jane,'',system:authenticated",
        "jane,system:authenticated,system:authenticated",
        "jane,system:unauthenticated,system:unauthenticated",
        "system:serviceaccount:n:a,'',"
                + "system:serviceaccounts system:serviceaccounts:n system:authenticated",
        "system:serviceaccount:n:a,dev,dev system:authenticated"
    })
    void everybodyIsAuthenticatedOrNot(String name, String group, String groups) {
        List<String> given = group.isEmpty() ? List.of() : List.of(group);

        User user =
                read(Map.of("impersonate-user", List.of(name), "impersonate-group", given))
                        .orElseThrow()
                        .user(ImpersonationMode.LEGACY);

        assertThat(user.groups()).containsExactly(groups.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "impersonate-uid|12|UID:\"12\", Groups:[]string(nil),"
                        + " Extra:map[string][]string(nil)",
                "impersonate-group|g|UID:\"\", Groups:[]string{\"g\"},"
                        + " Extra:map[string][]string(nil)",
                "impersonate-extra-a|b|UID:\"\", Groups:[]string(nil),"
                        + " Extra:map[string][]string{\"a\":[]string{\"b\"}}"
            })
    void headersWithoutAUserAreAnError(String header, String value, String requested) {
        assertThatThrownBy(() -> read(Map.of(header, List.of(value))))
                .hasMessage(
                        "requested &user.DefaultInfo{Name:\"\", "
                                + requested
                                + "} without impersonating a user name");
    }

    @Test
    void otherHeadersNameNobody() {
        assertThat(read(Map.of("accept", List.of("application/json")))).isEmpty();
    }

    private static Optional<ImpersonationHeaders> read(Map<String, List<String>> headers) {
        return ImpersonationHeaders.of(
                new TestRequest("GET", "/api").repeatedHeaders(headers).build());
    }
}
