package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.RangeOptions;
import io.leme.common.lifecycle.Closer;
import io.leme.common.tls.Identity;
import io.leme.launcher.process.KeyFolders;
import io.leme.launcher.process.RawClient;
import io.leme.launcher.process.SharedKeys;
import io.leme.launcher.terminal.TestTerminal;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class RevocationTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String MASTER = " --group system:masters";

    private static final Duration PROMISED = Duration.ofSeconds(10);

    @AutoClose private final Closer closer = new Closer();
    @TempDir Path folder;

    private TestMachine machine(String name) {
        return closer.add(new TestMachine(folder.resolve(name)));
    }

    private static int code(TestMachine machine, String kubeconfig) throws Exception {
        return machine.sendAs(kubeconfig, "GET", MAPS, "").statusCode();
    }

    private TestTerminal as(String kubeconfig) throws IOException {
        Path file = Files.writeString(Files.createTempFile(folder, "user", ""), kubeconfig);
        return new TestTerminal(folder).with("KUBECONFIG", file);
    }

    /// Completes when the watch has ended.
    private CompletableFuture<?> watch(
            RawClient client, HttpClient.Version version, String... headers) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(client.url() + MAPS + "?watch=1"))
                        .version(version)
                        .header("Accept", "application/json");
        if (headers.length > 0) {
            request.headers(headers);
        }
        var response =
                closer.add(client)
                        .http()
                        .send(request.build(), HttpResponse.BodyHandlers.ofLines());
        assertThat(response.statusCode()).isEqualTo(200);
        return CompletableFuture.runAsync(
                () -> response.body().forEach(_ -> {}), Thread.ofVirtual()::start);
    }

    private static String token(HttpResponse<String> response) throws IOException {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return "Bearer " + new JsonMapper().readTree(response.body()).path("token").asText();
    }

    /// A certificate as release 0.5 issues it, on a machine whose clock is ahead.
    private static String unlisted(TestMachine machine, String user) throws IOException {
        Path keys = machine.data.resolve("pki");
        var ahead = Clock.offset(Clock.systemUTC(), Duration.ofMinutes(59));
        Identity issued =
                PkiDirectory.open(keys.resolve("signer"), ahead, new SecureRandom())
                        .issue(
                                CertificateProfile.person(user, "system:masters"),
                                Duration.ofDays(1));
        return new Kubeconfig(
                        "https://localhost:" + machine.gatewayPort,
                        Optional.empty(),
                        keys.resolve("ca.crt"))
                .ofUser(user, issued);
    }

    @Test
    void aRevocationEndsAllThatTheCertificatesHaveOpened() throws Exception {
        TestMachine a = machine("a");
        SharedKeys.in(a.data.resolve("pki"));
        a.start(a.ports());
        String alice = a.leme().output("kubeconfig alice" + MASTER);
        String bob = a.leme().output("kubeconfig bob" + MASTER);
        String old = unlisted(a, "alice");
        assertEventually(() -> assertThat(code(a, old)).isEqualTo(200));
        String link = token(a.sendAs(alice, "POST", "/console/links", ""));
        String unusedLink = token(a.sendAs(alice, "POST", "/console/links", ""));
        RawClient browser = RawClient.withoutCertificate(alice);
        String session =
                token(browser.sendJson("POST", "/console/sessions", "", "Authorization", link));
        RawClient resuming = RawClient.of(alice);
        var watches =
                List.of(
                        watch(resuming, HttpClient.Version.HTTP_2),
                        watch(RawClient.of(old), HttpClient.Version.HTTP_1_1),
                        watch(browser, HttpClient.Version.HTTP_2, "Authorization", session));
        var other = watch(RawClient.of(bob), HttpClient.Version.HTTP_2);

        assertThat(as(alice).failure("kubeconfig --revoke alice")).contains("another kubeconfig");
        a.leme().output("kubeconfig --revoke alice");
        String again = a.leme().output("kubeconfig alice" + MASTER);

        assertThat(List.of(code(a, alice), code(a, old), code(a, again)))
                .containsExactly(401, 401, 200);
        assertEventually(PROMISED, () -> assertThat(watches).allMatch(CompletableFuture::isDone));
        assertThat(resuming.get(MAPS).statusCode()).isEqualTo(401);
        assertThat(browser.get(MAPS, "Authorization", session).statusCode()).isEqualTo(401);
        assertThat(
                        browser.sendJson(
                                        "POST",
                                        "/console/sessions",
                                        "",
                                        "Authorization",
                                        unusedLink)
                                .statusCode())
                .isEqualTo(401);
        assertThat(other).isNotDone();

        JsonNode listed =
                new JsonMapper()
                        .readTree(a.leme().output("kubeconfig --list -o json"))
                        .path("certificates");
        assertThat(listed.findValuesAsText("state"))
                .containsExactlyInAnyOrder("revoked", "valid", "valid");
        String serial = listed.get(2).path("serial").asText();
        a.leme().output("kubeconfig --revoke " + serial.toLowerCase(Locale.ROOT));
        assertThat(a.leme().output("kubeconfig --list"))
                .containsPattern(serial + " +bob +system:masters .* revoked");

        a.close();
        a.start(a.ports(), "--read-only");
        assertThat(List.of(code(a, old), code(a, bob), code(a, again)))
                .containsExactly(401, 401, 200);
        assertThat(a.leme().output("kubeconfig --list")).contains(serial);
    }

    /// A certificate that is valid from now on, as the CA of a company issues it.
    private static String foreign(TestMachine machine, PkiDirectory authority, String user)
            throws Exception {
        Identity root = authority.authorityFiles().read();
        Identity keys = authority.issue(CertificateProfile.person(user), Duration.ofDays(1));
        var builder =
                new JcaX509v3CertificateBuilder(
                        root.certificate(),
                        BigInteger.ONE,
                        Date.from(Instant.now()),
                        keys.certificate().getNotAfter(),
                        new X500Principal("CN=" + user + ", O=system:masters"),
                        keys.certificate().getPublicKey());
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(root.key());
        var certificate = new JcaX509CertificateConverter().getCertificate(builder.build(signer));
        return new Kubeconfig(
                        "https://localhost:" + machine.gatewayPort,
                        Optional.empty(),
                        machine.data.resolve("pki/ca.crt"))
                .ofUser(user, new Identity(certificate, keys.key()));
    }

    @Test
    void theUsersOfAnotherCaAreRevokedUntilTheyHaveANewerCertificate() throws Exception {
        PkiDirectory company = KeyFolders.open(folder.resolve("company"));
        TestMachine a = machine("a").found("--client-ca-file=" + company.authorityCertificate());
        String bob = foreign(a, company, "bob");
        String unseen = foreign(a, company, "carol");
        String byHand = foreign(a, KeyFolders.open(a.data.resolve("pki")), "dave");
        var open = watch(RawClient.of(bob), HttpClient.Version.HTTP_2);
        assertThat(code(a, byHand)).isEqualTo(200);

        assertThat(as(bob).failure("kubeconfig --revoke bob")).contains("another kubeconfig");
        assertThat(a.leme().failure("kubeconfig --revoke carol")).contains("--unlisted");
        for (String user : List.of("carol --unlisted", "dave", "bob")) {
            a.leme().output("kubeconfig --revoke " + user);
        }

        assertThat(code(a, foreign(a, company, "bob"))).isEqualTo(200);
        assertThat(List.of(code(a, bob), code(a, unseen), code(a, byHand))).containsOnly(401);
        assertEventually(PROMISED, () -> assertThat(open).isDone());
    }

    @Test
    void aCaOrATokenThatLeavesItsFileLosesItsWatches() throws Exception {
        PkiDirectory leaving = KeyFolders.open(folder.resolve("leaving"));
        PkiDirectory staying = KeyFolders.open(folder.resolve("staying"));
        String kept = Files.readString(staying.authorityCertificate());
        Path authorities =
                Files.writeString(
                        folder.resolve("cas.crt"),
                        kept + Files.readString(leaving.authorityCertificate()));
        Path tokens = Files.writeString(folder.resolve("tokens"), "secret,eve,1,system:masters\n");
        TestMachine a =
                machine("a")
                        .found("--client-ca-file=" + authorities, "--token-auth-file=" + tokens);
        var version = HttpClient.Version.HTTP_2;
        var other = watch(RawClient.of(foreign(a, staying, "ann")), version);
        var watches =
                List.of(
                        watch(RawClient.of(foreign(a, leaving, "bob")), version),
                        watch(
                                RawClient.withoutCertificate(a.kubeconfig()),
                                version,
                                "Authorization",
                                "Bearer secret"));

        Files.writeString(authorities, kept);
        Files.writeString(tokens, "");

        assertEventually(PROMISED, () -> assertThat(watches).allMatch(CompletableFuture::isDone));
        assertThat(other).isNotDone();
        assertThat(a.send("GET", "/leme/cluster/status", "")).doesNotContain("not loaded");
    }

    @Test
    void aRevocationFailsWhileItsUserMayHaveOtherAccess() throws Exception {
        Path tokens = Files.writeString(folder.resolve("tokens.csv"), "secret,bob,1\n");
        TestMachine a =
                machine("a")
                        .found(
                                "--token-auth-file=" + tokens,
                                "--oidc-issuer-url=https://localhost:" + ServerPorts.next(),
                                "--oidc-client-id=leme",
                                "--oidc-username-prefix=id:");
        String bob = a.leme().output("kubeconfig bob" + MASTER);

        assertThat(a.leme().failure("kubeconfig --revoke bob"))
                .contains("bob may still get in by --token-auth-file");
        assertThat(code(a, bob)).isEqualTo(401);
        assertThat(a.leme().failure("kubeconfig --revoke id:ann --unlisted")).contains("--oidc");
        a.leme().output("kubeconfig --revoke id:ann --certificates-only");
        Files.writeString(tokens, "");
        a.leme().output("kubeconfig --revoke bob");
    }

    @Test
    void mistakesAreRefusedAndExpiredRecordsAreDropped() throws Exception {
        TestMachine a = machine("a").found();
        TestTerminal admin = a.leme();
        admin.output("kubeconfig brief --ttl 1s");
        String nobody = admin.output("kubeconfig nobody");
        assertEventually(() -> assertThat(code(a, nobody)).isEqualTo(403));
        String own =
                PemFiles.certificates(a.data.resolve("pki/admin.crt"))
                        .getFirst()
                        .getSerialNumber()
                        .toString(16);

        for (String target : List.of("leme-admin", "leme-gateway", "leme-operator", own)) {
            assertThat(admin.failure("kubeconfig --revoke " + target))
                    .contains("has generated pki/", "leme ca replace");
        }
        assertThat(admin.failure("kubeconfig --revoke " + "ab".repeat(16))).contains("no listed");
        assertThat(admin.failure("kubeconfig --revoke nobdy")).contains("Check the spelling");
        assertThat(admin.failure("kubeconfig --revoke=")).contains("1 to 512");
        assertThat(admin.failure("kubeconfig")).contains("give one of");
        assertThat(admin.failure("kubeconfig nobody --revoke nobody")).contains("give one of");
        assertThat(admin.failure("kubeconfig --revoke a --revoke b")).contains("only once");
        a.send(
                "POST",
                "/apis/rbac.authorization.k8s.io/v1/clusterroles",
                """
                {"metadata":{"name":"paths"},"rules":[{"nonResourceURLs":["*"],"verbs":["*"]}]}
                """);
        a.send(
                "POST",
                "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
                """
                {"metadata":{"name":"paths"},"subjects":[{"kind":"User","name":"nobody"}],
                 "roleRef":{"kind":"ClusterRole","name":"paths"}}
                """);
        for (String line : List.of("kubeconfig --list", "kubeconfig --revoke brief")) {
            assertEventually(() ->
                    assertThat(as(nobody).failure(line)).contains("only a cluster administrator"));
        }

        assertEventually(
                () -> assertThat(admin.output("kubeconfig --list")).doesNotContain("brief"));
        admin.output("kubeconfig next");
        try (LemeClient store = a.store("admin")) {
            var records = KeyRange.prefix(ByteSequence.utf8("leme/cluster/certificates/"));
            assertThat(store.kv().range(records, RangeOptions.standard()).count()).isEqualTo(2);
        }
    }

    @Test
    void everyMachineEnforcesARevocationOrIsNamed() throws Exception {
        TestMachine a = machine("a").found("--name=a");
        TestMachine b = machine("b").join(a.invite(), "--name=b");
        assertEventually(() -> assertThat(b.data.resolve("cluster/client-urls")).exists());
        String alice = a.leme().output("kubeconfig alice" + MASTER);
        String bob = a.leme().output("kubeconfig bob" + MASTER);
        assertThat(code(b, alice)).isEqualTo(200);

        assertThat(a.leme().run("kubeconfig --revoke alice").err()).isEmpty();
        assertThat(code(b, alice)).isEqualTo(401);
        String again = b.leme().output("kubeconfig alice" + MASTER);
        assertThat(code(a, again)).isEqualTo(200);

        b.close();
        assertThat(a.leme().run("kubeconfig --revoke bob").err())
                .contains("not confirmed by b, where no gateway answers");
        // Like a gateway of release 0.5, this one answers and never confirms.
        try (TestMachine silent = machine("silent")) {
            SharedKeys.in(silent.data.resolve("pki"));
            silent.start("--client-port=0 --peer-port=0 --secure-port=" + b.gatewayPort);
            assertThat(a.leme().failure("kubeconfig --revoke bob"))
                    .contains("not confirmed by b, where a gateway runs");
        }

        b.start("--read-only");
        assertThat(code(b, bob)).isEqualTo(401);
        assertThat(a.leme().run("kubeconfig --revoke bob").err()).isEmpty();
        var open = watch(RawClient.of(again), HttpClient.Version.HTTP_2);
        a.close();
        assertEventually(PROMISED.plusSeconds(2), () -> assertThat(open).isDone());
        assertThat(code(b, again)).isEqualTo(503);
        b.send("GET", "/leme/cluster/status", "");
        a.start("");
        assertEventually(() -> assertThat(code(b, again)).isEqualTo(200));
    }
}
