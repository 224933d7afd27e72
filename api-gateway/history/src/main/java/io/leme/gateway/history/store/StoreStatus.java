package io.leme.gateway.history.store;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.config.Endpoint;
import io.leme.client.error.StoreException;
import io.leme.client.maintenance.Maintenance;
import io.leme.client.maintenance.Member;
import io.leme.client.maintenance.MemberStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/// Asks a store for its members and their status, with etcd's API alone. It asks all endpoints at
/// once and waits only briefly, because it is most needed when members are down.
public final class StoreStatus {
    private static final long PATIENCE_SECONDS = 2;

    private final CompletableFuture<List<Member>> members;
    private final Map<Endpoint, CompletableFuture<MemberStatus>> statuses = new LinkedHashMap<>();

    /// Sends the requests.
    public StoreStatus(Maintenance store) {
        this.members = briefly(store.membersAsync(false));
        store.endpoints().forEach(each -> statuses.put(each, briefly(store.statusAsync(each))));
    }

    private static <T> CompletableFuture<T> briefly(CompletableFuture<T> call) {
        CompletableFuture<T> answer = call.copy().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS);
        var _ = answer.whenComplete((_, _) -> call.cancel(false));
        return answer;
    }

    /// Waits for the answers, and adds them to an object of the kind `Store`.
    public void writeTo(ObjectNode store) {
        List<String> errors = new ArrayList<>();
        Map<Long, MemberStatus> answers = new LinkedHashMap<>();
        statuses.forEach((endpoint, call) ->
                await(call, endpoint.toString(), errors)
                        .ifPresent(status -> answers.put(status.identity().memberId(), status)));
        answers.values().stream()
                .max(
                        Comparator.<MemberStatus>comparingLong(each -> each.identity().revision())
                                .thenComparingLong(each -> each.raft().term())
                                .thenComparing(MemberStatus::isLeader))
                .ifPresent(newest -> writeSummary(newest, store));
        ArrayNode list = store.putArray("members");
        for (Member member : await(members, "the list of members", errors).orElse(List.of())) {
            ObjectNode json = list.addObject();
            json.put("id", Long.toHexString(member.id())).put("name", member.name());
            member.clientUrls().forEach(json.putArray("clientURLs")::add);
            json.put("learner", member.learner());
            Optional.ofNullable(answers.get(member.id()))
                    .ifPresent(status -> write(status, json.putObject("status")));
        }
        errors.forEach(store.putArray("errors")::add);
    }

    private static void writeSummary(MemberStatus status, ObjectNode store) {
        store.put("revision", Long.toString(status.identity().revision()));
        if (status.raft().leaderId() != 0) {
            store.put("leader", Long.toHexString(status.raft().leaderId()));
        }
        store.put("sizeBytes", status.size().totalBytes());
    }

    private static void write(MemberStatus status, ObjectNode json) {
        json.put("version", status.version())
                .put("revision", Long.toString(status.identity().revision()))
                .put("term", status.raft().term())
                .put("appliedIndex", status.raft().appliedIndex())
                .put("sizeBytes", status.size().totalBytes())
                .put("usedBytes", status.size().usedBytes());
        status.errors().forEach(json.putArray("errors")::add);
    }

    private static <T> Optional<T> await(
            CompletableFuture<T> call, String of, List<String> errors) {
        try {
            return Optional.of(call.join());
        } catch (CompletionException failed) {
            errors.add(
                    of
                            + ": "
                            + (failed.getCause() instanceof StoreException refusal
                                    ? refusal.text()
                                    : "no answer within " + PATIENCE_SECONDS + " s"));
            return Optional.empty();
        }
    }
}
