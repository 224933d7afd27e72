package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.leme.common.cli.CommandLine;
import io.leme.launcher.flag.GatewaySettings;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.process.KeyFolders;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A mistake in a file ends the start at once, with one line that tells no secret. `@` stands for
/// the folder of the files, and `~` for a line break.
class NamedFilesTest {
    private static final String SECRET = "8675309";
    private static final String ALL_FILES =
            """
            --tls-cert-file=@a.crt --tls-private-key-file=@a.key --client-ca-file=@ca.crt \
            --etcd-certfile=@a.crt --etcd-keyfile=@a.key --etcd-cafile=@ca.crt \
            --kubelet-client-certificate=@a.crt --kubelet-client-key=@a.key \
            --kubelet-certificate-authority=@ca.crt --proxy-client-cert-file=@a.crt \
            --proxy-client-key-file=@a.key --requestheader-client-ca-file=@ca.crt \
            --service-account-signing-key-file=@a.key --service-account-key-file=@a.crt \
            --requestheader-allowed-names=a \
            --oidc-issuer-url=https://127.0.0.1:1 --oidc-client-id=c --oidc-ca-file=@ca.crt\
            """;
    private static final String KUBECONFIG =
            """
            current-context: x
            contexts: [{name: x, context: {cluster: c, user: u}}]
            clusters:
            - name: c
              cluster:
                server: https://127.0.0.1:1
            users:
            - name: u
              user:
                token: t
            """;

    @TempDir static Path folder;

    @BeforeAll
    static void makeKeys() throws Exception {
        PkiDirectory keys = KeyFolders.open(folder);
        keys.identity("a", CertificateProfile.client("a"));
        keys.identity("b", CertificateProfile.client("b"));
        KeyPair edwards = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        write("edwards.key", PemFiles.text(edwards.getPrivate()));
        write("text", SECRET);
    }

    @Test
    void goodFilesPass() throws IOException {
        write("good.csv", "\uFEFFa,b,c\r~ d , \"e \"\"f\"\"\" ,g, \"h,i\",more~~");
        Files.writeString(folder.resolve("good.yaml"), KUBECONFIG, StandardCharsets.UTF_16);
        String more =
                " --token-auth-file=@good.csv"
                        + " --authentication-token-webhook-config-file=@good.yaml";

        assertThatCode(() -> NamedFiles.check(GatewaySettings.of(gatewayLine(ALL_FILES + more))))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    $;alice;1001 | line 1 is not: token,user,uid
                    a,b,c~~$,alice | line 3 is not: token,user,uid
                    $,,1001 | line 1 is not: token,user,uid
                    $,a,1~$,b,2 | line 2 repeats the token
                    a,b,c~$,alice,1001,"dev,ops | line 2 has a quote that is not closed
                    $,al"ice",1001 | line 1 has a quote
                    a,b,c~$,René,1001 | line 2 is not UTF-8
                    """)
    void aTokenFileIsReadByBothCommands(String text, String error) throws IOException {
        Files.writeString(
                folder.resolve("tokens.csv"),
                text.replace("$", SECRET).replace('~', '\n'),
                StandardCharsets.ISO_8859_1);
        String flag = "--token-auth-file=@tokens.csv";
        var gateway = new StandaloneGateway(System.out, System.out);

        assertThat(
                        failure(
                                line -> gateway.start(GatewaySettings.of(line)),
                                gatewayLine(flag + " --data-dir=@data")))
                .contains("tokens.csv " + error);
        for (String data : List.of(" --data-dir=@data", " --in-memory")) {
            var up = new UpCommand(System.out, System.out);
            assertThat(failure(up, UpSettings.commandLine(words(flag + data))))
                    .contains(folder.resolve("tokens.csv") + " " + error);
        }
        assertThat(folder.resolve("data")).doesNotExist();
    }

    @Test
    void everyKeyAndCertificateIsRead() {
        for (String flag : ALL_FILES.split(" ", -1)) {
            if (flag.contains("@")) {
                String wrong = ALL_FILES.replace(flag, flag.replaceFirst("@.*", "@text"));
                assertThat(failureOfGateway(wrong)).as(flag).contains("text holds no");
            }
        }
    }

    @Test
    void theAuthorityOfUsersIsNotThatOfAllProxies() {
        String anyName = ALL_FILES.replace(" --requestheader-allowed-names=a", "");
        String ownAuthority =
                anyName.replace("header-client-ca-file=@ca.crt", "header-client-ca-file=@a.crt");

        assertThat(failureOfGateway(anyName)).contains("have a certificate in common");
        assertThatCode(() -> NamedFiles.check(GatewaySettings.of(gatewayLine(ownAuthority))))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({
        "--tls-private-key-file, b.key, does not belong to",
        "--etcd-keyfile, b.key, does not belong to",
        "--kubelet-client-key, b.key, does not belong to",
        "--proxy-client-key-file, edwards.key, does not belong to",
        "--service-account-signing-key-file, edwards.key, tokens need an RSA key",
        "--service-account-key-file, edwards.key, tokens need an RSA key"
    })
    void aKeyHasToFit(String flag, String file, String error) {
        String wrong = ALL_FILES.replaceFirst(flag + "=\\S+", flag + "=@" + file);

        assertThat(failureOfGateway(wrong)).contains(file, error);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    token: t | token: $ | line 10: users[0].user.token: Invalid value: must be a str
                    token: t | token: "$\\n$" | line 10: users[0].user.token: Invalid value
                    token: t | password: *$ | line 10: unknown anchor
                    token: t | token: "$ | line 11: found unexpected end of stream
                    token: t | token=$ | line 9: users[0].user: Invalid value: must be an object
                    token: t | client-key-data: $= | line 10: users[0].user.client-key-data: Invalid
                    token: t | client-key: text | line 10: users[0].user.client-key: Invalid
                    https:// | https://me:$ @ | line 6: clusters[0].cluster.server: Invalid value
                    token: t | {token: $x, password: $x} | line 10: users[0].user.token: Forbidden
                    token: t | {client-key: a.key, client-key-data: $x} | line 10: users[0].user.cl
                    server | sever | line 5: clusters[0].cluster.server: Required value
                    user: u} | user: v} | line 2: contexts[0].context.user: Invalid value
                    """)
    void aKubeconfigIsReadWhoeverNamesIt(String right, String wrong, String error)
            throws IOException {
        write("hook.yaml", KUBECONFIG.replace(right, wrong.replace("$", SECRET)));
        write(
                "authz.yaml",
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthorizationConfiguration
                authorizers:
                - type: Webhook
                  name: w
                  webhook: {timeout: 1s, subjectAccessReviewVersion: v1, failurePolicy: Deny,
                    connectionInfo: {type: KubeConfigFile, kubeConfigFile: '%s'}}
                """
                        .formatted(folder.resolve("hook.yaml")));

        for (String flags :
                List.of(
                        "--authentication-token-webhook-config-file=@hook.yaml",
                        "--authorization-mode=Webhook"
                                + " --authorization-webhook-config-file=@hook.yaml",
                        "--authorization-config=@authz.yaml")) {
            assertThat(failureOfGateway(flags)).contains("hook.yaml: ", error);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    authentication | jwt:~- issuer:~    url: https://me:$@x | line 3: jwt[0].issuer
                    authentication | {~\t"kind": 7~} | line 2: kind: Invalid value
                    authorization | authorizers:~- type: RBAC~- type: [ | yaml: line 3
                    authorization | authorizers:~- type: RBAC~  nam: a | line 3: authorizers[0].nam
                    """)
    void aConfigurationIsRead(String kind, String text, String error) throws IOException {
        write("config.yaml", text.replace("$", SECRET));

        assertThat(failureOfGateway("--" + kind + "-config=@config.yaml"))
                .contains("config.yaml: ", error);
    }

    private static String failureOfGateway(String flags) {
        return failure(line -> NamedFiles.check(GatewaySettings.of(line)), gatewayLine(flags));
    }

    private static String failure(CommandRunner.Command command, CommandLine line) {
        var errors = new ByteArrayOutputStream();
        var runner =
                new CommandRunner(
                        System.out, new PrintStream(errors, true, StandardCharsets.UTF_8));

        assertThat(runner.run(command, line)).isEqualTo(1);

        String text = errors.toString(StandardCharsets.UTF_8);
        assertThat(text.replace(folder.toString(), "")).hasLineCount(1).doesNotContain(SECRET);
        return text;
    }

    private static CommandLine gatewayLine(String flags) {
        return GatewaySettings.commandLine(words(flags + " --etcd-servers=https://127.0.0.1:1"));
    }

    private static List<String> words(String flags) {
        return Stream.of(flags.split(" ")).map(each -> each.replace("@", folder + "/")).toList();
    }

    private static void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text.replace('~', '\n'));
    }
}
