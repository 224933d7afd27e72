package io.leme.launcher.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.fixtures.Eventually;
import io.leme.launcher.cli.InProcessCluster;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/// The commands against one `leme up`, whose kubeconfig they find in `./leme-data`. Each test has a
/// config map of its own.
@Tag("server")
class HistoryCommandsTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    @TempDir static Path folder;
    @AutoClose private static InProcessCluster cluster;

    private final TestTerminal terminal = new TestTerminal(folder);
    private String name = "";
    private String created = "";

    @BeforeAll
    static void start() throws Exception {
        cluster = new InProcessCluster(folder.resolve("leme-data"));
    }

    @BeforeEach
    void createConfigMap(TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName().toLowerCase(Locale.ROOT);
        created =
                write(
                        "POST",
                        MAPS,
                        "{'metadata':{'name':'" + name + "'},'data':{'a':'1','b':'1'}}");
    }

    @Test
    void aDeletedObjectKeepsItsLogAndComesBack() {
        String changed = set("a", "2");
        write("DELETE", MAPS + "/" + name, "");

        assertThat(
                        terminal.output("log configmap " + name)
                                .replaceAll("(?m)^[-\\d :]+  [\\d.]+  |  by .*", ""))
                .isEqualTo(
                        """
                        Deleted   configmap/%1$s
                        Modified  configmap/%1$s
                            data.a: 1 -> 2
                        Added     configmap/%1$s
                        """
                                .formatted(name));
        assertThat(
                        terminal.output(
                                "log cm/%s -o json --since %s --until %s"
                                        .formatted(name, created, changed)))
                .containsOnlyOnce("\"type\"")
                .contains("\"revision\": \"" + changed);
        assertThat(terminal.run("log cm/" + name + " --limit 2").err()).contains("older changes");
        assertThat(terminal.output("undo cm/" + name + " --yes")).endsWith(name + " created\n");
        assertThat(data()).isEqualTo("2 1");
    }

    @Test
    void theLinkToTheConsoleNamesTheNamespaceOfTheContext() throws Exception {
        String config =
                Files.readString(folder.resolve("leme-data/kubeconfig"))
                        .replaceFirst("(?m)^( +)cluster: .+", "$0\n$1namespace: shop");
        terminal.with("KUBECONFIG", Files.writeString(folder.resolve("shop"), config));

        assertThat(terminal.output("console")).contains("/console/?namespace=shop#token=");
    }

    @Test
    void theLinkToTheConsoleSignsIn() throws Exception {
        String[] link = terminal.output("console").strip().split("#token=");

        assertThat(link[0]).isEqualTo(cluster.client().url() + "/console/");
        assertThat(
                        cluster.client()
                                .send(
                                        "POST",
                                        "/console/sessions",
                                        "",
                                        "Authorization",
                                        "Bearer " + link[1])
                                .body())
                .contains("\"user\":\"leme-admin\"");
    }

    @Test
    void thePastIsShownInTheFormsOfKubectl() {
        write(
                "PATCH",
                MAPS + "/" + name,
                "{'metadata':{'labels':{'late':'yes'}},'data':{'c':'1'}}");
        String then = " --at " + created;

        assertThat(terminal.output("get cm " + name + then))
                .matches("NAME +DATA   AGE\n" + name + "   2      \\w+\n");
        assertThat(terminal.output("get cm,ns -A" + then))
                .startsWith("NAMESPACE ")
                .contains("\n\nNAME ", "\nnamespace/default ");
        assertThat(terminal.output("get cm/" + name + " -o yaml" + then))
                .startsWith("apiVersion: v1\ndata:\n  a: \"1\"\n  b: \"1\"\nkind: ConfigMap\n")
                .doesNotContain("managedFields");
        assertThat(terminal.output("get ConfigMap -l late -o name"))
                .isEqualTo("configmap/" + name + "\n");
        assertThat(terminal.run("get cm -l late" + then).err())
                .isEqualTo("No resources found in default namespace.\n");
        assertThat(terminal.output("diff cm --from " + created))
                .contains(
                        "Modified  configmap/" + name,
                        "data.c: <none> -> 1",
                        "metadata.labels.late: <none> -> yes");
        assertThat(terminal.output("diff cm/" + name + " --from 30d")).startsWith("Added ");
        assertThat(terminal.run("diff").code()).isZero();
    }

    @Test
    void aFollowedLogPrintsEachChangeOnceAndInOrder() {
        set("a", "2");
        set("a", "3");

        String notes =
                terminal.follow(
                        "log -f --limit 2 cm/" + name,
                        out -> {
                            Eventually.eventually(() -> out.get().contains("2 -> 3"));
                            set("a", "4");
                            set("a", "5");
                            Eventually.eventually(() -> out.get().contains("4 -> 5"));
                            assertThat(out.get().replaceAll("(?m)^\\S.*\n| +data.a: ", "").lines())
                                    .containsExactly("1 -> 2", "2 -> 3", "3 -> 4", "4 -> 5");
                        });

        assertThat(notes).contains("Changes up to " + created + ".0 are omitted.");
    }

    @Test
    void bookkeepingIsPassedOver() {
        set("a", "2");
        write("PATCH", MAPS + "/" + name, "{'metadata':{'finalizers':['example.com/f']}}");

        assertThat(terminal.output("log cm/" + name)).contains("finalizers");
        assertThat(terminal.output("log --no-status cm/" + name)).doesNotContain("finalizers");
        assertThat(terminal.output("undo -y cm/" + name))
                .contains("data.a: 2 -> 1")
                .doesNotContain("finalizers");
    }

    @Test
    void theTaintOfTheNodeControllerIsPassedOver() throws IOException {
        for (String user : List.of("system:apiserver", "alice")) {
            String change =
                    "{'type':'Modified','object':{'kind':'Node'},'author':{'user':'"
                            + user
                            + "'},'differences':[{'path':'spec.taints'}]}";
            JsonNode json =
                    JsonText.parseAny(change.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            assertThat(ChangeSelection.isRoutine(json)).isEqualTo(!user.equals("alice"));
        }
    }

    @Test
    void heartbeatsAreCounted() {
        String leases = "/apis/coordination.k8s.io/v1/namespaces/default/leases";
        write("POST", leases, "{'metadata':{'name':'l'},'spec':{'holderIdentity':'a'}}");
        for (int i = 0; i < 3; i++) {
            write(
                    "PATCH",
                    leases + "/l",
                    "{'spec':{'renewTime':'2026-01-01T00:00:0" + i + ".000000Z'}}");
        }

        assertThat(terminal.output("log --since " + created))
                .contains("Heartbeats: 3 of leases")
                .doesNotContain("renewTime");
        assertThat(terminal.output("log lease/l --heartbeats")).contains("spec.renewTime");
    }

    @Test
    void aValueCannotCommandTheTerminal() {
        set("a", "\\u001b[2J\\u009b\\n\\u202e");

        assertThat(terminal.output("log cm/" + name)).contains("1 -> \\u001b[2J\\u009b\\n\\u202e");
        for (String format : List.of("json", "yaml")) {
            assertThat(terminal.output("get cm/" + name + " -o " + format))
                    .doesNotContain("\033", "\233");
        }
        assertThat(terminal.answering(() -> "").output("log cm/" + name))
                .contains("\033[31m1\033[0m");
    }

    @Test
    void nothingIsWrittenWithoutConsent() {
        assertThat(terminal.output("undo cm/" + name + " --dry-run"))
                .endsWith("deleted (server dry run)\n");
        assertThat(terminal.failure("undo cm/" + name)).contains("no terminal", "--yes");
        assertThat(terminal.answering(() -> "").failure("undo cm/" + name))
                .contains("nothing was written");
        assertThat(data()).isEqualTo("1 1");

        assertThat(terminal.answering(() -> "y").output("undo cm/" + name)).endsWith("deleted\n");
        assertThat(terminal.failure("get cm/" + name)).contains("not found");
    }

    @Test
    void laterChangesAreKeptOrNeedForce() {
        String undo = "undo --yes --change " + set("a", "2") + ".0";
        set("a", "3");
        set("b", "2");

        assertThat(terminal.failure(undo)).contains("--force");
        assertThat(terminal.failure(undo + " --force cm/other")).contains("not of configmap/other");
        assertThat(data()).isEqualTo("3 2");
        assertThat(terminal.output(undo + " --force")).contains("data.a: 3 -> 1", "data.a: 2 -> 3");
        assertThat(data()).isEqualTo("1 2");
        assertThat(terminal.output("undo -y cm/" + name + " --to " + created))
                .contains("(revision " + created + ").", "data.b: 2 -> 1");
        assertThat(data()).isEqualTo("1 1");
    }

    @Test
    void aWriteDuringTheQuestionIsNotLost() {
        set("a", "2");
        var questions = new AtomicInteger();
        terminal.answering(() -> yesAfterSetting("b", "b" + questions.incrementAndGet()));

        terminal.output("undo cm/" + name);
        assertThat(data()).isEqualTo("1 b1");

        terminal.answering(() -> yesAfterSetting("a", "mine"));
        assertThat(terminal.failure("undo cm/" + name)).contains("later changes would be lost");
        assertThat(data()).isEqualTo("mine b1");
    }

    @Test
    void anOwnerThatGoesDuringTheQuestionIsNotWritten() {
        String uid =
                send("POST", MAPS, "{'metadata':{'name':'owner'}}").at("/metadata/uid").asText();
        String reference =
                "{'apiVersion':'v1','kind':'ConfigMap','name':'owner','uid':'" + uid + "'}";
        String owned =
                write(
                        "PATCH",
                        MAPS + "/" + name,
                        "{'metadata':{'ownerReferences':[" + reference + "]}}");
        write("PATCH", MAPS + "/" + name, "{'metadata':{'ownerReferences':null},'data':{'a':'2'}}");
        var questions = new AtomicInteger();
        terminal.answering(() -> {
            if (questions.incrementAndGet() == 1) {
                write("DELETE", MAPS + "/owner", "");
            }
            return "y";
        });

        assertThat(terminal.run("undo cm/" + name + " --to " + owned).err())
                .contains("the owner ConfigMap owner does not exist");
        assertThat(questions).hasValue(2);
        assertThat(data()).isEqualTo("1 1");
        assertThat(send("GET", MAPS + "/" + name, "").toString()).doesNotContain(uid);
    }

    @Test
    void aSecretGoesIntoANewNamespaceOfItsNameOnlyByForce() {
        String namespaces = "/api/v1/namespaces";
        String metadata = "{'metadata':{'name':'let'}}";
        write("POST", namespaces, metadata);
        String moment = write("POST", namespaces + "/let/secrets", metadata);
        write("DELETE", namespaces + "/let", "");
        Eventually.assertEventually(() -> write("POST", namespaces, metadata));
        String undo = "undo -y -n let secret/let";

        for (String command : List.of(undo, undo + " --to " + moment)) {
            assertThat(terminal.failure(command))
                    .contains("Warning: Namespace let has been created anew", "--force");
        }
        Eventually.assertEventually(
                () -> assertThat(terminal.run(undo + " --force").out()).endsWith("created\n"));
    }

    @Test
    void aFailureOfTheDryRunIsARefusal() {
        String services = "/api/v1/namespaces/default/services";
        String service =
                "{'metadata':{'name':'%s'},'spec':{'type':'LoadBalancer','ports':[{'port':80}],"
                        + "'externalTrafficPolicy':'Local','healthCheckNodePort':30010}}";
        write("POST", services, service.formatted("first"));
        write("DELETE", services + "/first", "");
        write("POST", services, service.formatted("second"));

        assertThat(terminal.failure("undo -y svc/first"))
                .contains("refuses the undo", "HealthCheck NodePort 30010");
    }

    @Test
    void aFieldThatTheServerWouldNotStoreIsNamed() {
        String namespace = "{'metadata':{'name':'kept'},'spec':{'finalizers':[%s'kubernetes']}}";
        String moment = write("POST", "/api/v1/namespaces", namespace.formatted("'a.io/f',"));
        write("PUT", "/api/v1/namespaces/kept/finalize", namespace.formatted(""));

        assertThat(terminal.run("undo --dry-run ns/kept --to " + moment).err())
                .contains("as planned: spec.finalizers\n");
        assertThat(terminal.failure("undo -y ns/kept --to " + moment)).contains("incomplete");
    }

    @Test
    void aSecretIsRevertedWithoutBeingShown() {
        String secrets = "/api/v1/namespaces/default/secrets";
        write("POST", secrets, "{'metadata':{'name':'s'},'data':{'k':'b25l'}}");
        write("PATCH", secrets + "/s", "{'data':{'k':'dHdv'}}");

        assertThat(terminal.output("log secret/s -o json") + terminal.output("undo secret/s -y"))
                .contains("data.k: *** ")
                .doesNotContain("b25l", "dHdv");
        assertThat(send("GET", secrets + "/s", "").path("data").path("k").asText())
                .isEqualTo("b25l");
    }

    @Test
    void aPluginProvidesTheUser() throws IOException {
        String accounts = "/api/v1/namespaces/default/serviceaccounts";
        write("POST", accounts, "{'metadata':{'name':'robot'}}");
        String token =
                send("POST", accounts + "/robot/token", "{'spec':{}}")
                        .path("status")
                        .path("token")
                        .asText();
        Path first =
                Files.writeString(
                        folder.resolve("user"),
                        """
                        current-context: robot
                        contexts: [{name: robot, context: {cluster: leme, user: robot}}]
                        users:
                        - name: robot
                          user:
                            exec:
                              apiVersion: client.authentication.k8s.io/v1
                              command: sh
                              env: [{name: TOKEN, value: %s}]
                              args:
                              - -c
                              - echo "${KUBERNETES_EXEC_INFO%%?}"',"status":{"token":"'$TOKEN'"}}'
                        """
                                .formatted(token));

        assertThat(terminal.failure("log --as alice"))
                .contains("User \"alice\" cannot list", "You need a ClusterRole");
        assertThat(terminal.with("KUBECONFIG", first + ":leme-data/kubeconfig").failure("log"))
                .contains("User \"system:serviceaccount:default:robot\" cannot list");
    }

    @Test
    void timesCountFromTheClockOfTheServer() {
        assertThat(terminal.withClockError(Duration.ofDays(30)).failure("get cm --at 1d"))
                .contains("The history begins at");
    }

    @Test
    void mistakesAreExplained() {
        assertThat(terminal.failure("log nothings")).contains("resource type \"nothings\"");
        assertThat(terminal.failure("log --since soon"))
                .contains("--since: \"soon\" is not a time");
        assertThat(terminal.failure("get cm --at 2001-01-01")).contains("The history begins at");
        assertThat(terminal.failure("get cm --at 2999-01-01")).contains("is in the future");
        assertThat(terminal.failure("get cm ..")).contains("\"..\" is not a name");
        assertThat(terminal.failure("undo cm")).contains("name an object", "Try: leme undo --help");
        assertThat(terminal.failure("undo -y cm/" + name + " --to 14.30")).contains("as 14:30");
        assertThat(terminal.failure("undo cm/none")).contains("no change of configmap/none");
        assertThat(terminal.output("diff --help")).contains("Usage: leme diff", "Examples:");
    }

    @Test
    void aClosedPipeEndsQuietlyAndAFullDiskDoesNot() {
        assertThat(terminal.run("log -A", failing("Broken pipe")))
                .isEqualTo(new TestTerminal.Printed(141, "", ""));
        assertThat(terminal.run("log -A", failing("No space left on device")).err())
                .contains("No space left");
    }

    private static OutputStream failing(String message) {
        return new OutputStream() {
            @Override
            public void write(int ignored) throws IOException {
                throw new IOException(message);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                throw new IOException(message);
            }
        };
    }

    private String yesAfterSetting(String key, String value) {
        set(key, value);
        return "yes";
    }

    /// The values of `a` and `b`.
    private String data() {
        JsonNode data = send("GET", MAPS + "/" + name, "").path("data");
        return data.path("a").asText() + " " + data.path("b").asText();
    }

    private String set(String key, String value) {
        return write("PATCH", MAPS + "/" + name, "{'data':{'%s':'%s'}}".formatted(key, value));
    }

    /// @return the revision
    private static String write(String method, String path, String body) {
        return send(method, path, body).path("metadata").path("resourceVersion").asText();
    }

    /// @param body JSON with single quotes
    private static JsonNode send(String method, String path, String body) {
        try {
            var response = cluster.client().sendJson(method, path, body.replace('\'', '"'));
            assertThat(response.statusCode()).as(response.body()).isLessThan(300);
            return JsonText.parseAny(response.body().getBytes(StandardCharsets.UTF_8));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
