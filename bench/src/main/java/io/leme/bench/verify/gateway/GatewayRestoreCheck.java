package io.leme.bench.verify.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.bench.verify.ClientThreads;
import io.leme.bench.verify.gateway.GatewayTraffic.Callers;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Restores the store under running gateways, without a bump of its revision. Each must forget the
/// lost objects and grants, follow later changes, and tell its watchers.
///
/// @param bound for each step
record GatewayRestoreCheck(List<Callers> gateways, GatewayRecording recording, Duration bound) {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String KEYS = "/kv/default/";

    /// More than the gateways write by themselves, so that the store stays below a lost revision.
    private static final int LOST_OBJECTS = 100;

    /// @return whether the store was restored, and the gateways have passed
    boolean run(LocalCluster cluster, Path directory) throws IOException, InterruptedException {
        Path snapshot = directory.resolve("snapshot.db");
        var member = cluster.members().getFirst();
        var threads = new ClientThreads(recording);
        try {
            require("no snapshot can be saved", () -> member.saveSnapshot(snapshot));
            List<Watcher> watchers = writeWhatIsLost(threads);
            cluster.restoreInPlace(snapshot);
            check(watchers);
            return true;
        } catch (FailedStep failure) {
            recording.addViolation("restore", String.valueOf(failure.getMessage()));
            return false;
        } finally {
            threads.interrupt();
            threads.stop();
        }
    }

    /// @return watchers of objects and keys on each gateway, which hold a lost revision
    private List<Watcher> writeWhatIsLost(ClientThreads threads)
            throws IOException, InterruptedException {
        for (Map.Entry<String, String> grant : KeyTraffic.objects("default").entrySet()) {
            write("POST", grant.getKey(), grant.getValue());
        }
        for (int i = 0; i < LOST_OBJECTS; i++) {
            createMap("lost-" + i);
        }
        long listed = gateways.getFirst().administrator().get(MAPS).version();
        createMap("lost-event");
        write("PUT", KEYS + "lost", "event");
        List<Watcher> watchers = new ArrayList<>();
        for (Callers each : gateways) {
            requireAnswer(each.tenant(), MAPS, "ignores a grant", ApiAnswer::succeeded);
            watchers.add(new Watcher(each.administrator(), MAPS, listed));
            watchers.add(new Watcher(each.administrator(), KEYS, listed));
        }
        for (Watcher each : watchers) {
            threads.repeat(each::resume);
            require(each + " gets no event", () -> each.revision > listed && !each.expired);
        }
        return watchers;
    }

    private void check(List<Watcher> watchers) throws IOException, InterruptedException {
        for (Watcher each : watchers) {
            require(each + " is not told that its revision is lost", () -> each.expired);
        }
        createMap("restored");
        String revoked = KeyTraffic.NAMESPACES.getFirst();
        for (String bindings : KeyTraffic.objects(revoked).keySet()) {
            write("DELETE", bindings + "/keys", "");
        }
        for (Callers each : gateways) {
            for (String version : List.of("", "0")) {
                requireAnswer(
                        each.administrator(),
                        MAPS + "?resourceVersion=" + version,
                        "does not list what the store has",
                        list ->
                                list.body().toString().contains("restored")
                                        && !list.body().toString().contains("lost-"));
            }
            requireAnswer(
                    each.tenant(), MAPS, "honours a lost grant", answer -> answer.code() == 403);
            requireAnswer(
                    each.tenant(),
                    MAPS.replace("default", revoked),
                    "ignores a revocation",
                    answer -> answer.code() == 403);
        }
    }

    private void createMap(String name) throws IOException, InterruptedException {
        write("POST", MAPS, "{'metadata':{'name':'%s'}}".formatted(name));
    }

    /// An attempt that has timed out may have succeeded, so the next may get 404 or 409.
    private void write(String method, String path, String body)
            throws IOException, InterruptedException {
        GatewayCaller caller = gateways.getFirst().administrator();
        require(method + " " + path + " fails", () -> caller.send(method, path, body).isDecided());
    }

    private void requireAnswer(
            GatewayCaller caller, String path, String otherwise, Predicate<ApiAnswer> right)
            throws IOException, InterruptedException {
        require(caller.gateway() + " " + otherwise, () -> right.test(caller.get(path)));
    }

    private void require(String otherwise, Polling.Condition<IOException> condition)
            throws IOException, InterruptedException {
        if (!Polling.until(bound, condition)) {
            throw new FailedStep(otherwise);
        }
    }

    /// Ends the check, because later steps build on earlier ones.
    private static final class FailedStep extends IOException {
        private static final long serialVersionUID = 1;

        FailedStep(String text) {
            super(text);
        }
    }

    /// Resumes its watch after each break, as clients do, until it gets 410.
    private static final class Watcher {
        private final GatewayCaller caller;
        private final String path;
        private volatile long revision;
        private volatile boolean expired;

        Watcher(GatewayCaller caller, String path, long revision) {
            this.caller = caller;
            this.path = path;
            this.revision = revision;
        }

        void resume() throws InterruptedException {
            String start =
                    path.equals(KEYS) ? "from=" + (revision + 1) : "resourceVersion=" + revision;
            if (!expired) {
                // The limit must not end a watch that has gone silent.
                caller.stream(path + "?watch=1&" + start, Duration.ofDays(1), this::receive);
            }
            Thread.sleep(Polling.NORMAL);
        }

        private void receive(JsonNode line) {
            long version = line.at("/object/metadata/resourceVersion").asLong();
            revision = Math.max(revision, line.path("revision").asLong(version));
            if (line.findPath("code").asInt() == 410) {
                expired = true;
            }
        }

        @Override
        public String toString() {
            return "a watcher of " + path + " on " + caller.gateway();
        }
    }
}
