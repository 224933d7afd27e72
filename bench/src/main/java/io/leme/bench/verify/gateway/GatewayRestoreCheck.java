package io.leme.bench.verify.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundContext;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Polling.Condition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Restores the store under running gateways, without a bump of its revision. Each must forget the
/// lost objects and grants, follow later changes, and tell its watchers.
record GatewayRestoreCheck(List<GatewayCaller> gateways, RoundContext round) {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String KEYS = "/kv/default/";

    /// More than the gateways write by themselves, so that the store stays below a lost revision.
    private static final int LOST_OBJECTS = 100;

    /// @param granted a namespace in which the tenant is an editor
    void run(LocalCluster cluster, String granted) throws IOException, InterruptedException {
        Path snapshot = round.plan().directory().resolve("snapshot.db");
        require("no snapshot is saved", () -> cluster.members().getFirst().saveSnapshot(snapshot));
        GatewayCaller first = gateways.getFirst();
        List<Watcher> watchers = writeWhatIsLost(first);
        if (!round.hasViolations()) {
            cluster.restoreInPlace(snapshot);
        }
        for (Watcher each : watchers) {
            require(each + " is not told that its revision is lost", each::hasExpired);
        }
        first.create(MAPS, "restored", "");
        first.write("DELETE", GatewayCaller.RBAC + granted + "/rolebindings/edit", "");
        for (GatewayCaller each : gateways) {
            for (String version : List.of("", "0")) {
                require(
                        each.gateway() + " does not list what the store has",
                        () -> {
                            String list =
                                    each.get(MAPS + "?resourceVersion=" + version)
                                            .body()
                                            .toString();
                            return list.contains("restored") && !list.contains("lost-");
                        });
            }
            requireOfTenant(each, MAPS, 403, " honours a lost grant");
            requireOfTenant(each, MAPS.replace("default", granted), 403, " ignores a revocation");
        }
    }

    /// @return watchers of objects and keys on each gateway, which hold a lost revision
    private List<Watcher> writeWhatIsLost(GatewayCaller first)
            throws IOException, InterruptedException {
        first.grantToTenant("default", "ClusterRole", "edit");
        for (int i = 0; i < LOST_OBJECTS; i++) {
            first.create(MAPS, "lost-" + i, "");
        }
        long listed = first.get(MAPS).version();
        first.create(MAPS, "lost-event", "");
        first.write("PUT", KEYS + "lost", "event");
        List<Watcher> watchers = new ArrayList<>();
        for (GatewayCaller each : gateways) {
            requireOfTenant(each, MAPS, 200, " ignores a grant");
            watchers.add(new Watcher(each, MAPS, listed, new ConcurrentLinkedQueue<>()));
            watchers.add(new Watcher(each, KEYS, listed, new ConcurrentLinkedQueue<>()));
        }
        for (Watcher each : watchers) {
            round.newClients().repeat(each::resume);
            require(each + " gets no event", () -> each.revision() > listed && !each.hasExpired());
        }
        return watchers;
    }

    private void requireOfTenant(GatewayCaller gateway, String path, int code, String otherwise)
            throws IOException, InterruptedException {
        GatewayCaller tenant = gateway.asTenant();
        require(gateway.gateway() + otherwise, () -> tenant.get(path).code() == code);
    }

    private void require(String otherwise, Condition<IOException> condition)
            throws IOException, InterruptedException {
        round.require(Guarantee.RESTORE, otherwise, condition);
    }

    /// Resumes its watch after each break, as clients do, until it gets 410.
    private record Watcher(GatewayCaller caller, String path, long listed, Queue<JsonNode> lines) {
        void resume() throws InterruptedException {
            long last = revision();
            String start = path.equals(KEYS) ? "from=" + (last + 1) : "resourceVersion=" + last;
            if (!hasExpired()) {
                // The limit must not end a watch that has gone silent.
                caller.stream(path + "?watch=1&" + start, Duration.ofDays(1), lines);
            }
            Thread.sleep(Polling.NORMAL);
        }

        long revision() {
            String field = path.equals(KEYS) ? "/revision" : "/object/metadata/resourceVersion";
            return lines.stream()
                    .mapToLong(line -> line.at(field).asLong())
                    .reduce(listed, Math::max);
        }

        boolean hasExpired() {
            return lines.stream().anyMatch(line -> line.findPath("code").asInt() == 410);
        }

        @Override
        public String toString() {
            return "a watcher of " + path + " on " + caller.gateway();
        }
    }
}
