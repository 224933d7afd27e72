package io.leme.launcher.terminal;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.LemeClient;
import io.leme.client.auth.Auth;
import io.leme.client.auth.Permission;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.DeleteOptions;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Kv;
import io.leme.client.kv.Operation;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.Txn;
import io.leme.launcher.cli.TestStore;
import io.leme.launcher.terminal.TestTerminal.Printed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The commands against one store without a gateway. Each test has keys of its own.
@Tag("server")
class KeyCommandsTest {
    @TempDir static Path folder;
    @AutoClose private static TestStore store;
    private static Kv kv;

    private final TestTerminal terminal =
            new TestTerminal(folder).with("ETCDCTL_ENDPOINTS", store.endpoint());

    @BeforeAll
    static void start() throws Exception {
        store = new TestStore(folder.resolve("store"), "--max-txn-ops=200", "--bcrypt-cost=4");
        kv = store.client().kv();
    }

    @Test
    void aDeletedKeyKeepsItsLogAndComesBack() {
        long created = put("/gone", "{\"kind\":1,\"b\":1}");
        long changed = put("/gone", "{\"kind\":2,\"b\":1}");
        kv.delete(utf8("/gone"));
        put("/gone/not", "x");

        assertThat(terminal.output("log /gone").replaceAll("(?m)^[-\\d :]+  [\\d.]+  ", ""))
                .isEqualTo(
                        """
                        Deleted   /gone
                            value: {"kind":2,"b":1} -> <none>
                        Modified  /gone
                            value.kind: 1 -> 2
                        Added     /gone
                            value: <none> -> {"kind":1,"b":1}
                        """);
        assertThat(terminal.output("log /gone -o json --since " + created + " --until " + changed))
                .hasLineCount(1)
                .contains("\"Modified\"", "\"time\"", "\"before\"", "\"after\"");
        assertThat(terminal.run("log /gone --limit 2").err()).contains("older changes");
        assertThat(terminal.run("log /gone --limit 3").err()).doesNotContain("older changes");
        assertThat(terminal.failure("get /gone --at 0s")).contains("did not exist");
        assertThat(terminal.output("get /gone --at " + created))
                .matches("KEY .* VALUE\n/gone +" + created + " +1 +<none> +.\"kind\":1.*\n");
        terminal.output("undo /gone --dry-run");
        assertThat(terminal.failure("undo /gone")).contains("no terminal");
        assertThat(terminal.answering(() -> "n").failure("undo /gone")).contains("nothing was");
        assertThat(values("/gone")).containsExactly("x");
        terminal.answering(() -> "y").output("undo /gone");
        assertThat(values("/gone")).containsExactly("{\"kind\":2,\"b\":1}", "x");
    }

    @Test
    void aWatchPrintsWhatWasPutAndDeleted() {
        long first = put("/w/a", "one");
        assertThat(terminal.output("put /w/a two")).contains("revision " + (first + 1));
        assertThat(terminal.output("get /w/a -o raw --rev " + first)).isEqualTo("one");

        terminal.follow(
                "watch /w/ --prefix --rev " + (first + 1),
                output -> {
                    terminal.reading(new byte[] {-1, '\n'}).output("put /w/b");
                    assertThat(terminal.output("del /w/")).startsWith("Deleted 0 keys");
                    assertThat(terminal.output("del /w/ --prefix")).startsWith("Deleted 2 keys");
                    assertEventually(() ->
                            assertThat(output.get().lines())
                                    .containsExactly(
                                            (first + 1) + "  PUT     /w/a  two",
                                            (first + 2) + "  PUT     /w/b  \\xff\\n",
                                            (first + 3) + "  DELETE  /w/a",
                                            (first + 3) + "  DELETE  /w/b"));
                });
    }

    @Test
    void aWatchEndsWithItsPipe() {
        String line = "watch /pipe --rev " + put("/pipe", "x");

        assertThat(terminal.run(line, new PipedOutputStream()).code()).isEqualTo(141);
    }

    @Test
    void anyBytesAreShownSafelyAndCanBeTyped() {
        ByteSequence bytes =
                utf8("/bin/é\033[2J\u009b\\x41$")
                        .concat(ByteSequence.copyOf((byte) 0xff, (byte) 0xc3));
        kv.put(bytes, bytes);
        String shown = "/bin/é\\x1b[2J\\xc2\\x9b\\x5cx41$\\xff\\xc3";

        for (String command : List.of("log", "get", "get -o name", "diff", "undo --dry-run")) {
            assertThat(terminal.output(command + " /bin/ --prefix"))
                    .contains(shown)
                    .doesNotContain("\033", "\u009b");
        }
        var raw = new ByteArrayOutputStream();
        terminal.run("get -o raw " + shown, raw);
        assertThat(raw.toByteArray()).isEqualTo(bytes.array());
        assertThat(terminal.output("get -o json " + shown))
                .contains(Base64.getEncoder().encodeToString(bytes.array()));
        assertThat(terminal.answering(() -> "").output("get -o raw " + shown))
                .isEqualTo(shown + "\n");
    }

    @Test
    void valuesWhoseFieldsWouldMisleadAreComparedAsText() {
        String deep = "{\"a\":".repeat(5000) + 1 + "}".repeat(5000);
        for (String value :
                List.of("{\"a\": 1}", "{\"a\":2} {}", "{\"a\":1e99999999999}", "{", deep)) {
            put("/text", "{\"a\":1}");
            put("/text", value);
            assertThat(terminal.output("log /text --limit 1")).contains("value: {\"a\":1} -> {");
        }
    }

    @Test
    void aPrefixGoesBackInOneRevisionIfTheStoreAllowsThat() {
        long then = putMany("/back/", 150);
        List<String> old = values("/back/");
        kv.delete(KeyRange.between(utf8("/back/002"), utf8("/back/149")), DeleteOptions.standard());
        put("/back/000", "changed");
        put("/back/001", "1");
        long last = put("/back/new", "x");

        assertThat(terminal.output("get /back/ --prefix -o name --at " + then)).hasLineCount(150);
        assertThat(terminal.output("diff /back/ --prefix -o json --since " + then))
                .hasLineCount(149);
        assertThat(terminal.output("undo /back/ --prefix -y --at " + then))
                .contains("(147 added, 1 modified, 1 deleted)", "and 99 more")
                .endsWith("149 keys reverted at revision " + (last + 1) + "\n");
        assertThat(values("/back/")).isEqualTo(old);
        assertThat(terminal.failure("undo /back/ --prefix -y --at " + then))
                .contains("nothing to undo");
    }

    @Test
    void aLargeUndoStopsAtAConcurrentChangeAndCanBeContinued() {
        putMany("/large/", 300);
        List<String> old = values("/large/");
        String change = "--change " + deletePrefix("/large/");

        assertThat(
                        agreeingAfter(() -> put("/large/200", "theirs"))
                                .failure("undo /large/ --prefix"))
                .contains("not atomic", "3 transactions", "only the first 128 of 300 keys", change);
        assertThat(terminal.failure("undo /large/ --prefix -y " + change))
                .contains("/large/200", "later changes would be lost");
        assertThat(values("/large/")).hasSize(129).endsWith("theirs");
        assertThat(terminal.output("undo /large/ --prefix -y --force " + change))
                .contains("172 keys reverted");
        assertThat(values("/large/")).isEqualTo(old);
    }

    @Test
    void largeValuesAreWrittenInSeveralTransactions() {
        for (int i = 0; i < 6; i++) {
            put("/heavy/" + i, "x".repeat(900_000));
        }
        deletePrefix("/heavy/");

        assertThat(terminal.run("undo /heavy/ --prefix -y").err()).contains("6 transactions");
        assertThat(values("/heavy/")).map(String::length).hasSize(6).containsOnly(900_000);
    }

    @Test
    void forceDoesNotOverwriteAChangeAfterThePlan() {
        long created = putMany("/race/", 3);

        assertThat(
                        agreeingAfter(() -> put("/race/002", "theirs"))
                                .failure("undo /race/ --prefix --force"))
                .contains("nothing was written, because a key has changed");
        terminal.output("undo /race/ --prefix -y --change " + created + ".1");
        assertThat(values("/race/")).containsExactly("0", "theirs");
        assertThat(terminal.failure("undo /race/000 --change " + created + ".1"))
                .contains("is not a change of the key '/race/000'");
    }

    @Test
    void aKeyGetsItsLeaseBackAndOutlivesItOnlyByForce() {
        ByteSequence key = utf8("/leased");
        long lease = store.client().leases().grant(600).id();
        kv.put(key, utf8("x"), PutOptions.standard().withLease(lease));
        put("/leased", "x");

        terminal.output("undo /leased -y");
        assertThat(kv.get(key).kvs()).map(KeyValue::lease).containsExactly(lease);
        kv.delete(key);
        assertThat(
                        agreeingAfter(() -> store.client().leases().revoke(lease))
                                .failure("undo /leased"))
                .contains("nothing was written", "lease not found");
        assertThat(terminal.failure("undo /leased -y")).contains("left out", "nothing to undo");
        assertThat(terminal.run("undo /leased -y --force").err()).contains("never expire");
        assertThat(kv.get(key).kvs()).map(KeyValue::lease).containsExactly(0L);
    }

    @Test
    void anUndoThatLeavesOutAKeyFails() {
        long lease = store.client().leases().grant(600).id();
        kv.put(utf8("/part/leased"), utf8("x"), PutOptions.standard().withLease(lease));
        long then = put("/part/plain", "x");
        store.client().leases().revoke(lease);
        put("/part/plain", "y");

        assertThat(terminal.failure("undo /part/ --prefix -y --at " + then))
                .contains("incomplete", "left out 1 key");
        assertThat(terminal.output("get /part/plain -o raw")).isEqualTo("x");
    }

    @Test
    void argumentsThatAScriptHasLostAreRefused() {
        assertThat(terminal.failure("undo  --prefix -y")).contains("the empty prefix");
        assertThat(terminal.failure("kv put /a\uFFFD x")).contains("not UTF-8");
        assertThat(terminal.failure("kv put /a \uFFFD")).contains("not UTF-8");
    }

    @Test
    void aFollowedLogPrintsEachChangeOnceAndInOrder() {
        putMany("/tail/", 3);

        terminal.follow(
                "log /tail/ --prefix -f --limit 2",
                out -> {
                    eventually(() -> out.get().contains("-> 2"));
                    put("/other", "x");
                    put("/tail/a", "3");
                    put("/tail/a", "4");
                    eventually(() -> out.get().contains("-> 4"));
                    assertThat(out.get().replaceAll("(?m)^\\S.*\n| .*-> ", "").lines())
                            .containsExactly("1", "2", "3", "4");
                });
    }

    @Test
    void compactedHistoryIsNamed() {
        long first = put("/old", "1");
        long oldest = put("/old", "2");
        kv.compact(oldest, false);
        String beginning = "(revision " + oldest + ").";

        for (String command :
                List.of(
                        "get --at " + first,
                        "get --at 1h",
                        "diff --since 1h",
                        "undo",
                        "undo --at 1h",
                        "undo --change " + oldest)) {
            assertThat(terminal.failure(command + " /old")).contains("history begins", beginning);
        }
        put("/old", "3");
        Printed log = terminal.run("log /old --since " + first);
        assertThat(log.out()).hasLineCount(2).contains("2 -> 3");
        assertThat(log.err()).contains(beginning);
        assertThat(terminal.output("get /old --at oldest -o raw")).isEqualTo("2");
    }

    @Test
    void theRolesOfTheStoreApply() {
        put("/ann/read", "1");
        put("/ann/write", "1");
        put("/secret", "1");
        Auth auth = store.client().auth();
        for (String name : List.of("root", "ann")) {
            auth.addUser(name, "pw");
            auth.addRole(name);
            auth.grantRole(name, name);
        }
        auth.grantPermission(
                "ann", new Permission(Permission.Access.READ, KeyRange.prefix(utf8("/ann/"))));
        auth.grantPermission(
                "ann",
                new Permission(Permission.Access.WRITE, KeyRange.single(utf8("/ann/write"))));
        auth.enable();
        try {
            assertThat(terminal.failure("log /ann/read")).contains("user name is empty");
            assertThat(terminal.failure("log /ann/read --user ann:no"))
                    .contains("authentication failed");
            terminal.with("ETCDCTL_USER", "ann:pw");
            for (String command :
                    List.of("log", "log -f", "get", "diff", "undo -y", "undo -y --at oldest")) {
                for (String keys : List.of(" /secret", " / --prefix")) {
                    Printed refused = terminal.run(command + keys);
                    assertThat(refused.err()).contains("permission denied");
                    assertThat(refused.out()).isEmpty();
                }
            }
            assertThat(terminal.failure("undo /ann/read --dry-run")).contains("permission denied");
            terminal.output("undo /ann/write -y");
            assertThat(terminal.output("log /ann/ --prefix"))
                    .contains("Deleted   /ann/write  by store user ann (leme-undo)");
        } finally {
            try (LemeClient root =
                    LemeClient.builder().endpoints(store.endpoint()).user("root", "pw").build()) {
                root.auth().disable();
            }
        }
    }

    @Test
    void aFollowerShowsThePastWithoutItsSource() throws Exception {
        var source = new TestStore(folder.resolve("source"));
        source.client().kv().put(utf8("/k"), utf8("1"));
        try (var follower =
                new TestStore(folder.resolve("follower"), "--follow=" + source.endpoint())) {
            terminal.with("ETCDCTL_ENDPOINTS", follower.endpoint());
            try (source) {
                eventually(() -> terminal.run("get /k").code() == 0);
                source.client().kv().put(utf8("/k"), utf8("2"));
                eventually(() -> terminal.output("get /k -o raw").equals("2"));
                assertThat(terminal.failure("undo /k --dry-run")).contains("read-only follower");
            }

            assertThat(terminal.output("log /k")).contains("1 -> 2");
            assertThat(terminal.output("diff /k --since 2")).contains("1 -> 2");
            assertThat(terminal.output("get /k --at 2 -o raw")).isEqualTo("1");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "log k --prefix -A, -A and --prefix exclude each other",
        "del k --prefix -n shop, -n needs a gateway",
        "get k --user a:b -l app, -l and --user exclude each other",
        "log k --prefix --endpoints=, needs the URL of a member",
        "log k -f --until 1m, exclude each other",
        "undo --prefix, name one key",
        "get a b --user a:b, name one key",
        "get k -o yaml, yaml is not one of",
        "get k --prefix -o raw, prints one value",
        "undo k --at 0, 0 is not a revision",
        "get k --at 99999999999999999999, is not a revision",
        "get k --at 999999, future revision",
        "undo k --change 0, neither a change",
        "undo --change 2.0, name one key",
        "put k, standard input is empty",
        "del  --prefix, needs --yes",
        "del k --data-dir none, is not a data directory",
        "del k --data-dir none --endpoints 127.0.0.1:1, exclude each other",
        "watch k --rev=-1, --rev",
        "get pods -A, kubeconfig"
    })
    void aMistakeIsNamed(String line, String message) {
        assertThat(terminal.failure(line)).contains(message);
    }

    private TestTerminal agreeingAfter(Runnable change) {
        return terminal.answering(() -> {
            change.run();
            return "y";
        });
    }

    private static long put(String key, String value) {
        return kv.put(utf8(key), utf8(value)).revision();
    }

    /// Up to 100 keys share a revision.
    private static long putMany(String prefix, int count) {
        long revision = 0;
        for (int from = 0; from < count; from += 100) {
            Operation[] puts =
                    IntStream.range(from, Math.min(count, from + 100))
                            .mapToObj(i ->
                                    Operation.put(utf8(prefix + "%03d".formatted(i)), utf8("" + i)))
                            .toArray(Operation[]::new);
            revision = kv.txn(Txn.of(puts)).revision();
        }
        return revision;
    }

    private static long deletePrefix(String prefix) {
        return kv.delete(KeyRange.prefix(utf8(prefix)), DeleteOptions.standard()).revision();
    }

    private static List<String> values(String prefix) {
        return kv.range(KeyRange.prefix(utf8(prefix)), RangeOptions.standard()).kvs().stream()
                .map(each -> each.value().toUtf8())
                .toList();
    }

    @Test
    void theVariableOfEtcdctlDoesNotOverrideADefaultKubeconfig(@TempDir Path home)
            throws IOException {
        Files.writeString(Files.createDirectory(home.resolve(".kube")).resolve("config"), "{}");

        assertThat(terminal.with("HOME", home.toString()).failure("get pods"))
                .contains("kubeconfig");
        assertThat(terminal.failure("get /pods")).contains("the key '/pods' did not exist");
    }
}
