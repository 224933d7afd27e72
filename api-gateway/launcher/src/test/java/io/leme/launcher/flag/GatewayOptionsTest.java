package io.leme.launcher.flag;

import static io.leme.launcher.flag.ParsedFlags.gateway;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.cli.UsageException;
import io.leme.gateway.config.AnonymousAccess;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.AuthorizationMode;
import io.leme.gateway.config.AuthorizationSettings;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.config.OpenIdSettings;
import io.leme.gateway.config.StoreAccess;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.machinery.pki.IdentityFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The flags that `leme gateway` shares with kube-apiserver.
class GatewayOptionsTest {
    private static final String STORE = "--etcd-servers=http://127.0.0.1:2379";

    @TempDir Path directory;

    @Test
    void theStoreIsNamedAsInKubeApiserver() throws IOException {
        Path file = Files.writeString(directory.resolve("a.pem"), "");

        GatewaySettings settings =
                gateway(
                        "--etcd-servers",
                        "https://a:1,https://b:2",
                        "--etcd-cafile=" + file,
                        "--etcd-certfile=" + file,
                        "--etcd-keyfile=" + file,
                        "--etcd-prefix=k8s/");

        assertThat(settings.store())
                .isEqualTo(
                        new StoreAccess(
                                List.of("https://a:1", "https://b:2"),
                                Optional.of(file),
                                Optional.of(new IdentityFiles(file, file)),
                                "/k8s"));
        assertThat(settings.notices()).isEmpty();
    }

    /// Each line has a flag with a value that is refused, and what the refusal says.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "--etcd-servers=a:1 | is not of the form http[s]://HOST:PORT",
                "--etcd-cafile=/none | is not a file that can be read",
                "--etcd-certfile=/none | --etcd-certfile needs --etcd-keyfile with it",
                "--etcd-keyfile=/none | --etcd-keyfile needs --etcd-certfile with it",
                "--secure-port=x | --secure-port: x is not a number",
                "--secure-port=65536 | --secure-port: 65536 is not a port",
                "--port=65536 | --port: 65536 is not a port",
                "--advertise-address=here | --advertise-address: here is not an IP address",
                "--tls-cert-file=/none | --tls-cert-file needs --tls-private-key-file with it",
                "--client-ca-file=/none | is not a file that can be read",
                "--token-auth-file=/none | is not a file that can be read",
                "--service-account-key-file=/none | is not a file that can be read",
                "--service-account-signing-key-file=/none | is not a file that can be read",
                "--authorization-mode=ABAC | --authorization-mode: there is no mode ABAC",
                "--authorization-mode=Webhook | needs --authorization-webhook-config-file",
                "--authorization-mode= | --authorization-mode needs a mode",
                "--service-account-jwks-uri=http://keys | --service-account-jwks-uri: http://keys"
                        + " is not an https URL",
                "--oidc-client-id=a | --oidc-issuer-url and --oidc-client-id are needed for any"
                        + " --oidc option",
                "--oidc-issuer-url=https://a | --oidc-issuer-url and --oidc-client-id are needed",
                "--anonymous-auth=yes | --anonymous-auth: yes is neither true nor false",
                "--allow-privileged=no | --allow-privileged: no is neither true nor false",
                "--enable-admission-plugins=Foo | there is no plugin Foo",
                "--disable-admission-plugins=Foo | there is no plugin Foo",
                "--max-rule-age=500ms | --max-rule-age must be at least 1s, or 0s for no limit",
                "--v=much | --v: much is not a number",
                "--egress-selector-config-file=f | f is not a file that can be read",
                "--enable-garbage-collector=false | --enable-garbage-collector is not supported",
                "--etcd-servers-overrides=events#http://a:1 | is not of the form GROUP/RESOURCE#",
                "--etcd-servers-overrides=/events#a:1 | is not of the form http[s]://HOST:PORT",
                "--storage-media-type=application/yaml | application/yaml is not one of",
                "--event-ttl=-1s | --event-ttl",
                "--profiling=maybe | --profiling: maybe is neither true nor false",
                "--unknown=1 | unknown flag --unknown",
                "--data-dir | --data-dir needs a value"
            })
    void aWrongValueIsRefusedWithItsFlag(String flag, String text) {
        assertThatThrownBy(() -> gateway(STORE, flag))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining(text);
    }

    @Test
    void theFlagsOfThePortSayWhereItListens() {
        GatewaySettings settings = gateway(STORE, "--secure-port=7443", "--bind-address=10.0.0.5");

        assertThat(settings.port()).isEqualTo(7443);
        assertThat(settings.host()).isEqualTo("10.0.0.5");
    }

    /// kubeadm names the address of the node, and leaves the one to listen on open.
    @ParameterizedTest
    @CsvSource({"10.0.0.5,0.0.0.0", "fd00::5,::", "127.0.0.1,127.0.0.1", "0.0.0.0,127.0.0.1"})
    void aGatewayListensWhereItIsReachedByTheAdvertisedAddress(String advertised, String host) {
        assertThat(gateway(STORE, "--advertise-address=" + advertised).host()).isEqualTo(host);
    }

    @Test
    void aCertificateDirectoryIsUsedIfItHasACertificate() throws IOException {
        String flag = "--cert-dir=" + directory;
        GatewaySettings empty = gateway(STORE, flag);
        assertThat(empty.identity()).isEmpty();
        assertThat(empty.certificateDirectory()).contains(new CertificateDirectory(directory));
        assertThat(empty.dataDirectory()).isEqualTo(directory);

        Path certificate = Files.writeString(directory.resolve("apiserver.crt"), "");
        Path key = Files.writeString(directory.resolve("apiserver.key"), "");
        GatewaySettings filled = gateway(STORE, flag, "--data-dir=/d");

        assertThat(filled.identity()).contains(new IdentityFiles(certificate, key));
        assertThat(filled.certificateDirectory()).isEmpty();
        assertThat(filled.dataDirectory()).isEqualTo(Path.of("/d"));
    }

    @Test
    void aGeneratedCertificateStaysAGeneratedOne() throws IOException {
        Path keys = Files.createDirectory(directory.resolve("pki"));
        Path certificate = Files.writeString(keys.resolve("server.crt"), "");
        Path key = Files.writeString(keys.resolve("server.key"), "");
        var certificates = new CertificateDirectory(directory.resolve("certs"));

        certificates.link(new IdentityFiles(certificate, key));
        certificates.link(new IdentityFiles(certificate, key));

        assertThat(directory.resolve("certs/apiserver.key")).isSymbolicLink().isReadable();
        assertThat(certificates.configured()).isEmpty();
    }

    @Test
    void theKeysOfTokensMayBeSeveral() throws IOException {
        Path one = Files.writeString(directory.resolve("one.pub"), "");
        Path two = Files.writeString(directory.resolve("two.pub"), "");

        GatewaySettings settings =
                gateway(
                        STORE,
                        "--service-account-signing-key-file=" + one,
                        "--service-account-key-file=" + one,
                        "--service-account-key-file=" + two,
                        "--service-account-issuer=https://new",
                        "--service-account-issuer=https://old",
                        "--service-account-jwks-uri=https://keys/jwks",
                        "--api-audiences=api,kube");

        assertThat(settings.tokenKeys()).contains(new TokenKeyFiles(one, List.of(one, two)));
        assertThat(settings.api().tokens())
                .isEqualTo(
                        new ApiSettings.TokenNames(
                                List.of("https://new", "https://old"),
                                List.of("api", "kube"),
                                Optional.of("https://keys/jwks"),
                                Optional.empty(),
                                true,
                                true));
        assertThatThrownBy(() -> gateway(STORE, "--service-account-signing-key-file=" + one))
                .hasMessageContaining("needs --service-account-key-file with it");
    }

    @Test
    void usersOfOpenIdConnectAreNamedByTheirIssuerUnlessAFlagSaysOtherwise() {
        String issuer = "--oidc-issuer-url=https://login";
        String client = "--oidc-client-id=kube";

        assertThat(gateway(STORE).api().providers().openId()).isEmpty();
        assertThat(gateway(STORE, issuer, client).api().providers().openId())
                .contains(
                        new OpenIdSettings(
                                "https://login",
                                "kube",
                                Optional.empty(),
                                List.of("RS256"),
                                Map.of(),
                                new OpenIdSettings.ClaimMapping("sub", "https://login#"),
                                new OpenIdSettings.ClaimMapping("", "")));
        assertThat(userPrefix(issuer, client, "--oidc-username-claim=email")).isEmpty();
        assertThat(userPrefix(issuer, client, "--oidc-username-prefix=-")).isEmpty();
        assertThat(userPrefix(issuer, client, "--oidc-username-prefix=o:")).isEqualTo("o:");
        assertThat(
                        gateway(
                                        STORE,
                                        issuer,
                                        client,
                                        "--oidc-required-claim=a=1,b=2=3",
                                        "--oidc-required-claim=c=")
                                .api()
                                .providers()
                                .openId()
                                .orElseThrow()
                                .required())
                .isEqualTo(Map.of("a", "1", "b", "2=3", "c", ""));
        for (String wrong :
                List.of(
                        "--oidc-issuer-url=http://login",
                        "--oidc-issuer-url=https://login?a=b",
                        "--oidc-signing-algs=HS256",
                        "--oidc-required-claim=a")) {
            assertThatThrownBy(() -> gateway(STORE, issuer, client, wrong))
                    .as(wrong)
                    .isInstanceOf(UsageException.class);
        }
    }

    private static String userPrefix(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add(STORE);
        return gateway(all.toArray(String[]::new))
                .api()
                .providers()
                .openId()
                .orElseThrow()
                .userName()
                .prefix();
    }

    @Test
    void bootstrapTokensAreKnownOnRequest() {
        assertThat(gateway(STORE).api().bootstrapTokens()).isFalse();
        assertThat(gateway(STORE, "--enable-bootstrap-token-auth=true").api().bootstrapTokens())
                .isTrue();
        assertThat(upApi().bootstrapTokens()).isTrue();
    }

    @Test
    void everyCommandLimitsKubelets() {
        List<ApiSettings> commands = List.of(gateway(STORE).api(), upApi(), upApi("--nodes=1"));

        assertThat(commands)
                .allMatch(api -> api.admission().plugins().contains(BuiltInPlugin.NODE_RESTRICTION))
                .map(ApiSettings::authorization)
                .containsExactly(
                        AuthorizationSettings.ByFlags.STANDARD,
                        AuthorizationSettings.ByFlags.STANDARD,
                        new AuthorizationSettings.OfSimulation());
    }

    private static ApiSettings upApi(String... flags) {
        return ParsedFlags.up(flags).api();
    }

    @Test
    void modesOfAuthorizationKeepTheirOrder() {
        assertThat(modes(STORE)).containsExactly(AuthorizationMode.NODE, AuthorizationMode.RBAC);
        assertThat(modes(STORE, "--authorization-mode=RBAC,Node,AlwaysAllow"))
                .containsExactly(
                        AuthorizationMode.RBAC,
                        AuthorizationMode.NODE,
                        AuthorizationMode.ALWAYS_ALLOW);
    }

    private static List<AuthorizationMode> modes(String... arguments) {
        return ((AuthorizationSettings.ByFlags) gateway(arguments).api().authorization()).modes();
    }

    @Test
    void strangersReadHealthAndVersionUnlessAFlagSaysMoreOrLess() {
        assertThat(gateway(STORE).api().anonymous()).isEqualTo(AnonymousAccess.HEALTH_AND_VERSION);
        assertThat(gateway(STORE, "--anonymous-auth").api().anonymous())
                .isEqualTo(AnonymousAccess.BY_ROLES);
        assertThat(gateway(STORE, "--anonymous-auth=false").api().anonymous())
                .isEqualTo(AnonymousAccess.NONE);

        GatewaySettings open =
                gateway(STORE, "--anonymous-auth", "--authorization-mode=AlwaysAllow");
        assertThat(open.api().anonymous()).isEqualTo(AnonymousAccess.HEALTH_AND_VERSION);
        assertThat(open.notices()).singleElement().asString().startsWith("--anonymous-auth");
    }

    @Test
    void admissionPluginsAreSwitchedByTheirNames() {
        GatewaySettings settings =
                gateway(
                        STORE,
                        "--disable-admission-plugins=ServiceAccount,PodSecurity",
                        "--enable-admission-plugins=AlwaysDeny,LimitRanger,PodGroupProtection");

        assertThat(settings.api().admission().plugins())
                .contains(
                        BuiltInPlugin.LIMIT_RANGER,
                        BuiltInPlugin.ALWAYS_DENY,
                        BuiltInPlugin.NODE_RESTRICTION)
                .doesNotContain(BuiltInPlugin.SERVICE_ACCOUNT, BuiltInPlugin.POD_SECURITY)
                .hasSize(BuiltInPlugin.STANDARD.size() - 2 + 1);
        assertThat(settings.notices())
                .singleElement()
                .asString()
                .contains("PodGroupProtection does nothing");
        assertThatThrownBy(() ->
                        gateway(
                                STORE,
                                "--disable-admission-plugins=Priority",
                                "--enable-admission-plugins=Priority"))
                .hasMessageContaining("Priority is in both");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "=1", "=t", "=T", "=true", "=TRUE", "=True"})
    void aSwitchIsOnInEverySpellingOfGo(String value) {
        assertThat(gateway(STORE, "--allow-privileged" + value).api().admission().privilegedPods())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"=0", "=f", "=F", "=false", "=FALSE", "=False"})
    void aSwitchIsOffInEverySpellingOfGo(String value) {
        assertThat(gateway(STORE, "--allow-privileged" + value).api().admission().privilegedPods())
                .isFalse();
    }

    @Test
    void privilegedContainersNeedTheirFlagExceptInUp() {
        assertThat(gateway(STORE).api().admission().privilegedPods()).isFalse();
        assertThat(ParsedFlags.up().api().admission().privilegedPods()).isTrue();
        assertThat(ParsedFlags.up("--allow-privileged=false").api().admission().privilegedPods())
                .isFalse();
    }

    @Test
    void rulesMayBeTenSecondsOldUnlessTheFlagSaysOtherwise() {
        assertThat(gateway(STORE).api().maxRuleAge()).hasSeconds(10);
        assertThat(gateway(STORE, "--max-rule-age=0s").api().maxRuleAge()).isZero();
    }

    @Test
    void aSwitchTakesNoWordAfterIt() {
        assertThatThrownBy(() -> gateway(STORE, "--allow-privileged", "false"))
                .hasMessage("'false' is not a valid flag");
    }

    @Test
    void moreIsLoggedFromVerbosityFourOn() {
        assertThat(gateway(STORE, "--v=3").debug()).isFalse();
        assertThat(gateway(STORE, "-v", "4").debug()).isTrue();
    }

    @Test
    void kubeletsAreReachedAsTheFlagsSay() {
        KubeletSettings given =
                gateway(
                                STORE,
                                "--kubelet-preferred-address-types=InternalIP,Hostname",
                                "--kubelet-timeout=1s")
                        .kubelets();

        assertThat(gateway(STORE).kubelets()).isEqualTo(KubeletSettings.STANDARD);
        assertThat(given.addressTypes()).containsExactly("InternalIP", "Hostname");
        assertThat(given.timeout()).hasSeconds(1);
    }

    @Test
    void whatHasNoEffectIsSaidOnceForEachReason() {
        List<String> notices =
                gateway(
                                STORE,
                                "--profiling=false",
                                "--peer-advertise-ip=192.0.2.1",
                                "--peer-advertise-port",
                                "6443",
                                "--max-connection-bytes-per-sec=1")
                        .notices();

        assertThat(notices)
                .hasSize(2)
                .anySatisfy(notice ->
                        assertThat(notice)
                                .contains("--peer-advertise-ip")
                                .contains("--peer-advertise-port"))
                .anySatisfy(
                        notice -> assertThat(notice).startsWith("No effect of --max-connection"));
    }
}
