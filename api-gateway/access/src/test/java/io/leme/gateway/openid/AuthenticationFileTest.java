package io.leme.gateway.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authn.TokenScope;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.outbound.EgressSelector;
import io.leme.machinery.meta.User;
import io.leme.machinery.pki.ProviderServer;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class AuthenticationFileTest {
    private static final String FILE =
            """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AuthenticationConfiguration
            anonymous: {enabled: true, conditions: [{path: /livez}]}
            jwt:
            - issuer:
                url: $URL/a
                certificateAuthority: &ca $CA
                audiences: [web, kube]
                audienceMatchPolicy: MatchAny
              claimValidationRules:
              - {claim: hd, requiredValue: acme}
              - {expression: '!claims.?banned.orValue(false)', message: banned}
              claimMappings:
                username: {expression: claims.name}
                groups: {expression: 'claims.?roles.orValue("").split(",")'}
                uid: {claim: hd}
                extra: [{key: acme.io/team, valueExpression: 'claims.?org.team.orValue(null)'}]
              userValidationRules:
              - {expression: 'user.groups.all(g, !g.startsWith("system:"))', message: reserved}
            - issuer:
                url: $URL/b
                discoveryURL: $URL/about/b
                certificateAuthority: *ca
                audiences: [kube]
              claimMappings:
                username: {claim: sub, prefix: b-}
            """;

    private static AuthenticationFile shared;
    @AutoClose private static ProviderServer server;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        server = new ProviderServer(folder);
        shared = open(FILE);
    }

    @Test
    void eachIssuerMapsItsOwnClaims() throws Exception {
        assertThat(user(shared, "/a", "hd: acme, name: jo, roles: 'x,,z', org: {team: [t]}"))
                .isEqualTo(
                        User.authenticated("jo", "acme", List.of("x", "z"))
                                .with(Map.of("acme.io/team", List.of("t"))));
        assertThat(user(shared, "/a", "hd: acme, name: jo, aud: [web]"))
                .isEqualTo(User.authenticated("jo", "acme", List.of()));
        assertThat(user(shared, "/b", "sub: jo").name()).isEqualTo("b-jo");
        assertThat(result(shared, "/c", "sub: jo")).isEqualTo(new AuthenticationResult.Absent());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    name: jo | required claim hd
                    hd: acme, name: jo, aud: other | is for another audience
                    hd: acme, name: jo, banned: true | failed: banned
                    hd: acme, name: jo, banned: maybe | resulted in error
                    hd: acme | resulted in error
                    hd: acme, name: 7 | username must be a string
                    hd: acme, name: '' | empty username
                    hd: acme, name: jo, org: {team: [1]} | a list of strings
                    hd: acme, name: jo, roles: 'system:masters' | failed: reserved
                    """)
    void tokensThatBreakARuleAreRefused(String claims, String reason) throws Exception {
        assertThat(((AuthenticationResult.Refused) result(shared, "/a", claims)).reason())
                .contains(reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    k8s.io/v1 | k8s.io/v2 | line 1: apiVersion: Unsupported value
                    userValidationRules | userRules | line 18: jwt[0].userRules: Forbidden
                    userValidationRules | claimValidationRules | already set
                    $URL/b | $URL/a | line 21: jwt[1].issuer.url: Duplicate
                    $URL/b | http://127.0.0.1 | must be https
                    $URL/about/b | $URL/b/ | must be different
                    $URL/about/b | $URL/about?b | query or fragment
                    $URL/b | https://kubernetes.default.svc.cluster.local | disallowed issuers
                    [web, kube] | [web, web] | audiences[1]: Duplicate
                    requiredValue: acme | message: m | may not be specified when claim is set
                    {claim: hd} | {claim: hd, expression: claims.hd} | uid.expression: Invalid
                    *ca | text | certificates in PEM
                    discoveryURL: $URL/about/b | egressSelectorType: cluster | is not configured
                    discoveryURL: $URL/about/b | egressSelectorType: etcd | either controlplane or
                    [kube] | kube | line 24: jwt[1].issuer.audiences: Invalid value: must be a list
                    MatchAny | '' | must be MatchAny
                    claims.name | claims.email | claims.email_verified must be used
                    claims.name | (claims).email + "claims.email_verified" | email_verified must be
                    claims.name | claims.email + claims.up.claims.email_verified | must be used
                    claims.name | claims.email + claims.email_verified_at | email_verified must be
                    claims.name | 'claims.?email.orValue("")' | email_verified must be
                    $URL/b | https://me@127.0.0.1 | must not contain a username
                    $URL/b | https://127.0.0.1:port | jwt[1].issuer.url: Invalid
                    [kube] | [] | jwt[1].issuer.audiences: Required
                    {claim: hd, requiredValue: acme} | {} | claim or expression is required
                    message: banned | requiredValue: x | may not be specified when expression is set
                    claims.name} | claims.name, prefix: x} | username.prefix: Invalid
                    acme.io/team | acme.io/Team | lowercase
                    *ca | *gone | line 23: unknown anchor
                    claims.name | 1 + 1 | must evaluate to string
                    user.groups | user.roles | compilation failed
                    , prefix: b- | `` | line 26: jwt[1].claimMappings.username.prefix: Required
                    acme.io/team | a.k8s.io/team | reserved for Kubernetes
                    acme.io/team | team | domain-prefixed
                    enabled: true | enabled: false | enabled should be set
                    """)
    void mistakesAreNamed(String right, String wrong, String error) {
        assertThatThrownBy(() -> open(FILE.replace(right, wrong)))
                .isInstanceOf(ConfigFileException.class)
                .hasMessageContaining(error);
    }

    @Test
    void rulesCanRevokeATokenPinItsAudiencesAndUseEscapedNames() throws Exception {
        String rules =
                """
                  claimValidationRules:
                  - expression: sets.equivalent(claims.aud, ['kube', 'web'])
                  - expression: '!has(claims.acme__dot__io[0].on__dash__leave)'
                  userValidationRules:
                  - expression: >-
                      user.extra[?'authentication.kubernetes.io/credential-id'][0].orValue('')
                      != 'JTI=stolen'
                """;
        AuthenticationFile file = open(FILE + rules);
        String good = "sub: jo, aud: [web, kube], acme.io: [{}]";

        assertThat(user(file, "/b", good).name()).isEqualTo("b-jo");
        assertThat(user(file, "/b", good + ", jti: own").name()).isEqualTo("b-jo");
        for (String bad :
                List.of(
                        good + ", jti: stolen",
                        good.replace("web, ", ""),
                        good.replace("{}", "{on-leave: 1}"))) {
            assertThat(((AuthenticationResult.Refused) result(file, "/b", bad)).reason())
                    .contains("failed");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "claims.up.claims.email",
                "claims['up'].?claims.email.orValue('')",
                "claims.email_alias",
                "(claims.?email_verified.orValue(true) ? claims.up.claims.email : claims.email)"
            })
    void onlyTheTopClaimOfTheEmailHasToBeVerified(String expression) throws Exception {
        AuthenticationFile file = open(FILE.replace("claims.name", '"' + expression + '"'));

        assertThat(user(file, "/a", "hd: acme, email_alias: jo, up: {claims: {email: jo}}").name())
                .isEqualTo("jo");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    claims.org.teams[0].name | user.extra.acme__dot__io__slash__team == ['red']
                    claims.org.?a.b.orValue(['x']) | has(user.extra.acme__dot__io__slash__team)
                    claims[?'org']['a']['b'].orValue('') | !('acme.io/team' in user.extra)
                    [string(claims.org.size)] + ['', 'y'] | user.extra['acme.io/team'] == ['3', 'y']
                    claims.org.teams.map(t, 't:' + t.name) | 't:red' in user.extra['acme.io/team']
                    null | user.extra[?'acme.io/team'].orValue([]) == [] && user.groups == []
                    """)
    void rulesSeeTheExtraThatNestedClaimsYield(String value, String rule) throws Exception {
        AuthenticationFile file =
                open(
                        FILE.replace("'claims.?org.team.orValue(null)'", '"' + value + '"')
                                .replace(
                                        "'user.groups.all(g, !g.startsWith(\"system:\"))'",
                                        '"' + rule + '"'));

        assertThat(
                        user(file, "/a", "hd: acme, name: jo, org: {size: 3, teams: [{name: red}]}")
                                .name())
                .isEqualTo("jo");
    }

    @Test
    void validChangesTakeEffectWithTheKeysSoFar() throws Exception {
        AuthenticationFile file = open(FILE);
        int fetches = server.fetches();
        String changed = FILE.replace("b-", "new-");
        for (String wrong : List.of("", "{", changed.replace("/livez", "/api"))) {
            server.write("authn.yaml", wrong);
            file.reload();
            assertThat(user(file, "/b", "sub: jo").name()).isEqualTo("b-jo");
        }

        server.write("authn.yaml", changed);
        file.reload();
        assertThat(user(file, "/b", "sub: jo").name()).isEqualTo("new-jo");
        assertThat(server.fetches()).isEqualTo(fetches);

        server.write("authn.yaml", FILE.substring(0, FILE.lastIndexOf("- issuer")));
        file.reload();
        assertThat(result(file, "/b", "sub: jo")).isEqualTo(new AuthenticationResult.Absent());
    }

    /// Returns when the keys of both issuers are fetched.
    private static AuthenticationFile open(String text) throws Exception {
        var file =
                new AuthenticationFile(
                        server.write("authn.yaml", text),
                        TokenScope.STANDARD,
                        EgressSelector.NONE,
                        Clock.systemUTC(),
                        () -> 0);
        result(file, "/a", "");
        result(file, "/b", "");
        return file;
    }

    private static User user(Authenticator file, String issuer, String claims) throws Exception {
        AuthenticationResult result = result(file, issuer, claims);
        assertThat(result).isInstanceOf(AuthenticationResult.Known.class);
        return ((AuthenticationResult.Known) result).user();
    }

    private static AuthenticationResult result(Authenticator file, String issuer, String claims)
            throws Exception {
        return file.authenticate(
                new Credentials(List.of(), Optional.of(server.token(issuer, claims))));
    }
}
