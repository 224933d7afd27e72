package io.leme.launcher.process;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Programs;
import io.leme.launcher.process.TutorialShell.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of the guides against real servers. A test supplies what the prose of its page
/// assumes, and fails if it neither runs nor omits one of the page's commands.
@Tag("process")
class GuidesTest {
    private static final String MEMBER_A =
            "leme store --name a --data-dir a.etcd --initial-cluster a=http://127.0.0.1:2380";
    private static final String OTHER_PEER_PORT =
            " --{listen,initial-advertise}-peer-urls=http://127.0.0.1:2480"
                    + " --initial-cluster default=http://127.0.0.1:2480";
    private static final String ENV = "eval \"$(leme env)\"";

    /// The time that this command records replaces the times of day that a page shows.
    private static final String RECORD_MOMENT = "moment=$(date -u +%FT%T.%3NZ)";

    @AutoClose private final TutorialShell shell;
    private final List<String> remaining = new ArrayList<>();

    GuidesTest(@TempDir Path folder) throws IOException {
        shell = new TutorialShell(folder);
    }

    @AfterEach
    void noCommandRemains() {
        assertThat(remaining).as("commands of the page that did not run").isEmpty();
    }

    @Test
    void grpcurlCallsBothKindsOfStore() throws Exception {
        open("grpc", "grpcurl");
        Job store = serve("leme store");
        run(shown("describe")).contains("rpc Range");
        run(shown("KV/Put"));
        await(shown("Watch/Watch"), "YmFy").interrupt();
        store.interrupt();
        serve("leme up");
        run(shown("Status")).contains("raftTerm");
        // These need a download.
        omit("pip install", "protos");
    }

    @Test
    void snapshotsAreRestoredAndImported() throws Exception {
        open("store/backup", "etcdctl");
        remaining.replaceAll(line ->
                line.replace("/etc/leme/", "")
                        .replace("/var/lib/leme", "restored")
                        .replace("10.1.0.1", "127.0.0.1")
                        .replace("\"$PWD/leme-backup\"", "leme"));
        String backUp = shown("leme backup");
        String restore = shown("leme restore");
        String start = shown("leme up");
        Job store = serve("leme store");
        run("etcdctl put a saved", shown("save"), shown("verify"), shown("etcdctl"));
        store.interrupt();
        for (String command : List.of("restore", "import")) {
            run("rm -rf a.etcd", shown(command));
            store = serve(MEMBER_A);
            run("etcdctl get a").contains("saved");
            store.interrupt();
        }
        Job up = serve("leme up");
        run("leme kv put a saved --data-dir leme-data", shown("--cacert"), backUp);
        up.interrupt();
        run(restore);
        serve(start);
        run("leme kv get a --data-dir restored").contains("saved");
    }

    @Test
    void anArchiveRestoresAMoment() throws Exception {
        open("store/restore", "etcdctl");
        Job store = serve("leme store --archive-url \"$PWD/leme-backup\"");
        assertEventually(() -> run("ls leme-backup/*/bases/*.base"));
        run("etcdctl put /app/a good", RECORD_MOMENT, "etcdctl snapshot save etcd.db");
        run("etcdctl put /app/a bad");
        String verify = shown("verify");
        assertEventually(() -> run(verify).containsPattern("revision 3\\b"));
        run(shown("--prefix") + " --yes");
        run("etcdctl get /app/a").contains("good");
        run("etcdctl del /app/a", shown("--name a"));
        store.interrupt();
        store = serve(MEMBER_A);
        run("etcdctl get /app/a").contains("good");
        for (String command : allShown("up --from")) {
            store.interrupt();
            store = serve(command);
        }
    }

    @Test
    void keysHaveAHistoryAndAnUndo() throws Exception {
        open("store/history");
        serve("leme store");
        run("leme put /app/config '{\"replicas\":2}'", RECORD_MOMENT);
        run("echo '{\"replicas\":3}' >config.json", shown("put"), shown("put"));
        await(shown("watch"), "fast").interrupt();
        run(shown("del"), shown("log")).contains("fast -> <none>", "value.replicas: 2 -> 3");
        await(shown("log"), "Deleted").interrupt();
        run(shown("get")).contains("/app/config").doesNotContain("/app/mode");
        run(shown("-o raw"), "cat config").isEqualTo("{\"replicas\":2}");
        run(shown("diff").replace("1h", "$moment")).contains("/app/config");
        for (String undo : List.of("--change", "undo /app/config", "--at", "undo")) {
            run(shown(undo) + " --yes").contains("/app/config");
        }
        run("leme get /app/config -o raw").contains("\"replicas\":3");
    }

    @Test
    void aClusterWithTlsServesAGatewayAndGrows() throws Exception {
        open("store/cluster", "openssl", "etcdctl");
        run(shown("mkdir"), shown("openssl"), shown("for name"), shown("member()"));
        shell.startBeside(
                String.join("\n", shown("member a"), shown("member b"), shown("member c"), "wait"));
        run(shown("export"), shown("export"));
        assertEventually(() -> run("etcdctl endpoint health"));
        run(shown("status")).contains("true");
        serve(shown("leme gateway"));
        String add = shown("member add") + " >added";
        // A cluster takes no new member until the others have been connected for some time.
        assertEventually(() -> run(add));
        shell.startBeside(
                """
                joining='d=https://127.0.0.1:2680 --initial-cluster-state existing'
                eval "$(declare -f member | sed "s|,c=[^ ]*|&,$joining|")"
                member d 2679 2680; wait
                """);
        String promote = shown("promote").replace("ID", "$(awk '{print $2; exit}' added)");
        assertEventually(() -> run(promote).contains("promoted"));
    }

    @Test
    void aFullStoreTakesWritesAgain() throws Exception {
        open("store/disk", "etcdctl", "jq");
        serve(MEMBER_A + " --quota-backend-bytes 4000000");
        run("for i in {1..99}; do head -c1MB /dev/urandom | etcdctl put /old/$i || break; done");
        run("etcdctl alarm list").contains("NOSPACE");
        run(shown("snapshot log")).contains("proposer", "\n3\t");
        run(shown("del"), shown("compact"), shown("defrag"), shown("disarm"), "etcdctl put a 1");
    }

    @Test
    void aFollowerTakesOverFromALostSource() throws Exception {
        open("store/follow", "openssl");
        run(
                """
                new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes'
                $new -subj /CN=ca -keyout ca.key -out ca.crt
                for name in client server; do
                  $new -subj /CN=$name -keyout $name.key -out $name.crt -CA ca.crt -CAkey ca.key \\
                    -addext subjectAltName=IP:127.0.0.1
                done
                ETCDCTL_CACERT=ca.crt ETCDCTL_CERT=client.crt ETCDCTL_KEY=client.key
                ETCDCTL_ENDPOINTS=https://127.0.0.1:2479
                """);
        Job source =
                serve(
                        """
                        leme store --{listen,advertise}-client-urls=https://127.0.0.1:2379 \\
                          --data-dir source --cert-file server.crt --key-file server.key
                        """);
        run("leme put /a copied --endpoints https://127.0.0.1:2379");
        serve(shown("--follow") + OTHER_PEER_PORT);
        assertEventually(() -> run("leme get /a").contains("copied"));
        run(shown("--dry-run"));
        source.interrupt();
        run(shown("--force") + " --yes", "leme put /a own");
        // These are etcd's own tools.
        omit("snapshot");
    }

    @Test
    void objectsHaveAHistoryAndAnUndo() throws Exception {
        open("gateway/history", "kubectl");
        serve("leme up");
        run(ENV, "kubectl run old --image a", "kubectl create deployment web --image nginx:1.27");
        run(RECORD_MOMENT, "kubectl delete pod old");
        for (String undo : allShown("undo")) {
            run("kubectl set image deploy/web nginx=Nginx:1.28");
            run("last=$(kubectl get deploy/web -o jsonpath={.metadata.resourceVersion})");
            run(undo.replace("271", "$last") + " --yes");
            run("kubectl get deploy/web -o wide").contains("nginx:1.27");
        }
        run(shown("log")).contains("containers[nginx].image: nginx:1.27 -> Nginx:1.28");
        run(shown("get pods")).contains("old");
        run(shown("diff")).contains("web");
        // These need a further cluster with TLS.
        omit("--follow", "--history-retention");

        open("history-api");
        run(shown("--raw").replace("1042", "$moment")).contains("\"old\"");
        run(shown("changes")).contains("web");
    }

    @Test
    void aSimulatedClusterAnswersAndIsReset() throws Exception {
        open("testing/simulated-cluster", "kubectl", "curl");
        serve(shown("leme up"));
        run(ENV, shown("ClusterSnapshot"), shown("deployment"), shown("service"));
        String curl = shown("curl");
        assertEventually(() -> run(curl).contains("Hello from web-"));
        run(shown("ClusterReset"), "kubectl get deployments").contains("No resources");
        run(shown("delete"), shown("annotate"));
    }

    /// Reads the commands of a page, and replaces its example machines, folders and times.
    private void open(String page, String... programs) throws IOException {
        Programs.require(programs);
        for (String line : ShownCommand.linesOn("docs/" + page + ".md")) {
            remaining.add(
                    line.replaceAll("10\\.0\\.0\\.\\d", "127.0.0.1")
                            .replace("10.0.1.1:2379", "127.0.0.1:2479")
                            .replaceAll("/mnt/backup/(\\w+)", "\"\\$PWD/$1-backup\"")
                            .replaceAll("--at ('.*?'|\\d+[:m]\\S*)", "--at \\$moment"));
        }
    }

    /// Returns the page's next command that contains the text, and marks it as run.
    private String shown(String text) {
        String line = matching(text).getFirst();
        remaining.remove(line);
        return line;
    }

    private List<String> allShown(String text) {
        List<String> lines = matching(text);
        remaining.removeAll(lines);
        return lines;
    }

    private void omit(String... texts) {
        List.of(texts).forEach(this::allShown);
    }

    private List<String> matching(String text) {
        List<String> lines = remaining.stream().filter(line -> line.contains(text)).toList();
        assertThat(lines).as("commands with '%s'", text).isNotEmpty();
        return lines;
    }

    /// Runs commands that have to succeed, and returns the output of the last.
    private AbstractStringAssert<?> run(String... lines) throws Exception {
        String output = "";
        for (String line : lines) {
            Job job = shell.start(line);
            int code = job.exitCode();
            output = job.output();
            assertThat(code).as("%s%n%s", line, output).isZero();
        }
        return assertThat(output);
    }

    private Job serve(String line) throws IOException {
        return await(line, line.contains("leme store") ? "ready to serve" : "is ready");
    }

    private Job await(String line, String pattern) throws IOException {
        return shell.await(line, output -> assertThat(output).containsPattern(pattern));
    }
}
