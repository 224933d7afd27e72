package io.leme.bench.verify.gateway;

import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundContext;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.RecordedHistory.Commit;
import io.leme.bench.verify.recording.Recording;
import io.leme.machinery.clock.WaitLimit;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Polling.Condition;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Deletes a namespace and a definition, and makes each again as soon as it is gone, with objects
/// of the same names. None of these may vanish, or lose a field that was defined before its create.
///
/// Threads: one for the namespace, and one for the definition.
///
/// @param near calls the gateway that does not lag
/// @param far calls the one that does
record RecreationClient(GatewayCaller near, GatewayCaller far, Recording recording) {
    private static final String NAMESPACES = "/api/v1/namespaces";
    private static final String NAMESPACE = NAMESPACES + "/again";
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String DEFINITION = DEFINITIONS + "/boats.verify.example";
    private static final String BOATS = "/apis/verify.example/v1/boats";
    private static final int SECRETS = 100;
    private static final int FIELDS = 4;

    /// The time that a lagging gateway gets to do harm.
    private static final Duration EXPOSURE = Duration.ofSeconds(2);

    /// On an overloaded machine, the namespace gets fewer secrets.
    private static final Duration LONGEST_FILL = Duration.ofSeconds(3);

    private static final Duration LONGEST_DELETION = Duration.ofSeconds(30);

    /// The objects of a namespace or of a definition, which has this path, were checked.
    record Recreation(String holder) {}

    /// Waits until the namespace and the definition were checked again after their first deletion.
    /// One that is still due progresses while its objects are created or deleted.
    void awaitBoth() throws IOException, InterruptedException {
        RoundContext round = recording.round();
        Condition<IOException> done = () -> due().findAny().isEmpty();
        LongPredicate progressed = from -> due().allMatch(holder -> hasChangedSince(from, holder));
        round.require(Guarantee.RECREATION, "none has completed", done, progressed);
    }

    private Stream<String> due() {
        List<String> checked = recording.all(Recreation.class).map(Recreation::holder).toList();
        return Stream.of(NAMESPACE, DEFINITION)
                .filter(holder -> Collections.frequency(checked, holder) < 2);
    }

    private boolean hasChangedSince(long nanos, String holder) {
        String folder = holder.equals(NAMESPACE) ? "secrets/again/" : "verify.example/boats/";
        KeySpan objects = KeySpan.ofPrefix("/registry/" + folder);
        return recording
                .since(nanos, Commit.class)
                .flatMap(commit -> commit.events().stream())
                .anyMatch(event -> objects.contains(event.getKv().getKey()));
    }

    void recreateNamespace() throws InterruptedException {
        near.send("POST", NAMESPACES, "{'metadata':{'name':'again'}}");
        ApiAnswer namespace = near.get(NAMESPACE);
        Set<String> created = new HashSet<>();
        var limit = new WaitLimit(LONGEST_FILL);
        // Against the order of a deletion, so that the two meet.
        for (int i = SECRETS; i > 0 && isLive(namespace) && !limit.isOver(); i--) {
            String secret = "{'metadata':{'name':'s%03d'}}".formatted(i);
            ApiAnswer answer = near.send("POST", NAMESPACE + "/secrets", secret);
            if (answer.succeeded()) {
                created.add(uid(answer));
            }
        }
        checkAndDelete(NAMESPACE, uid(namespace), NAMESPACE + "/secrets", created);
    }

    void recreateDefinition() throws InterruptedException {
        near.send(
                "POST",
                DEFINITIONS,
                "{'metadata':{'name':'boats.verify.example'},'spec':{'group':'verify.example',"
                        + "'scope':'Cluster','names':{'plural':'boats','kind':'Boat'},"
                        + versions(0)
                        + "}}");
        String uid = uid(near.get(DEFINITION));
        Set<String> created = new HashSet<>();
        for (int field = 1; field <= FIELDS; field++) {
            // The version keeps a patch that has timed out from undoing a later one.
            long version = Math.max(1, near.get(DEFINITION).version());
            String patch =
                    "{'metadata':{'resourceVersion':'%d'},'spec':{%s}}"
                            .formatted(version, versions(field));
            if (!near.send("PATCH", DEFINITION, patch).succeeded()) {
                continue;
            }
            // One object is there to be checked even if the lagging gateway times out.
            ApiAnswer boat = (field < FIELDS ? far : near).send("POST", BOATS, boat(field));
            if (boat.succeeded()) {
                created.add(uid(boat));
            }
            if (boat.succeeded() && boat.body().isObject() && !boat.body().has("f" + field)) {
                report("a field that was defined is dropped: %s", boat.body());
            }
        }
        checkAndDelete(DEFINITION, uid, BOATS, created);
    }

    private static String boat(int field) {
        return "{'apiVersion':'verify.example/v1','kind':'Boat',"
                + "'metadata':{'name':'b%1$d'},'f%1$d':'set'}".formatted(field);
    }

    private static String versions(int fields) {
        return "'versions':[{'name':'v1','served':true,'storage':true,'schema':{'openAPIV3Schema':"
                + IntStream.rangeClosed(0, fields)
                        .mapToObj("'f%d':{'type':'string'}"::formatted)
                        .collect(
                                Collectors.joining(
                                        ",", "{'type':'object','properties':{", "}}}}]"));
    }

    /// @param holder the path of the namespace or definition
    /// @param created the uids of its objects
    private void checkAndDelete(String holder, String uid, String collection, Set<String> created)
            throws InterruptedException {
        Thread.sleep(EXPOSURE);
        // A response that a fault has cut short has no uid.
        created.remove("");
        ApiAnswer list = near.get(collection);
        // A deletion that has timed out may have arrived meanwhile.
        ApiAnswer after = near.get(holder);
        if (!created.isEmpty()
                && list.body().has("items")
                && isLive(after)
                && uid(after).equals(uid)) {
            recording.add(new Recreation(holder));
            list.body()
                    .path("items")
                    .forEach(each -> created.remove(each.at("/metadata/uid").asText()));
            if (!created.isEmpty()) {
                report("%s has lost %d objects that nobody has deleted", holder, created.size());
            }
        }
        String precondition = "{'preconditions':{'uid':'%s'}}".formatted(uid);
        if (near.send("DELETE", holder, precondition).succeeded()) {
            Polling.<RuntimeException>until(LONGEST_DELETION, () -> near.get(holder).code() == 404);
        }
    }

    private void report(String format, Object... values) {
        recording.round().addViolation(Guarantee.RECREATION, format, values);
    }

    private static boolean isLive(ApiAnswer holder) {
        return holder.succeeded()
                && holder.body().at("/metadata/deletionTimestamp").isMissingNode();
    }

    private static String uid(ApiAnswer answer) {
        return answer.body().at("/metadata/uid").asText();
    }
}
