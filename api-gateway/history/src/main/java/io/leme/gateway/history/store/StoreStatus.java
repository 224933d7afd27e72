package io.leme.gateway.history.store;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.config.Endpoint;
import io.leme.client.error.StoreException;
import io.leme.client.maintenance.FollowProgress;
import io.leme.client.maintenance.Maintenance;
import io.leme.client.maintenance.Member;
import io.leme.client.maintenance.MemberStatus;
import io.leme.common.net.ConnectionFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/// Asks a store for its members and their status, and how far it is behind its source. It asks all
/// endpoints at once and waits only briefly, because it is most needed when members are down.
public final class StoreStatus {
    public static final Duration PATIENCE = Duration.ofSeconds(2);

    /// The same text each time, because clients show equal warnings once.
    public static final String BEHIND =
            "the store is behind its source, so this may be out of date";

    private final CompletableFuture<List<Member>> members;
    private final CompletableFuture<FollowProgress> following;
    private final Map<Endpoint, CompletableFuture<MemberStatus>> statuses = new LinkedHashMap<>();

    /// Sends the requests.
    public StoreStatus(Maintenance store) {
        this.members = briefly(store.membersAsync(false));
        this.following = briefly(store.followProgressAsync());
        store.endpoints().forEach(each -> statuses.put(each, briefly(store.statusAsync(each))));
    }

    static <T> CompletableFuture<T> briefly(CompletableFuture<T> call) {
        return within(PATIENCE, call);
    }

    /// Cancels a call that takes too long for a status.
    static <T> CompletableFuture<T> within(Duration patience, CompletableFuture<T> call) {
        CompletableFuture<T> answer =
                call.copy().orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS);
        var _ = answer.whenComplete((_, _) -> call.cancel(true));
        return answer;
    }

    /// Waits for the answers, and adds them to an object of the kind `Store`.
    public void writeTo(ObjectNode store) {
        writeTo(store, (_, _) -> {});
    }

    /// @param more adds to the status of the member that has answered at an endpoint
    public void writeTo(ObjectNode store, BiConsumer<Endpoint, ObjectNode> more) {
        List<String> errors = new ArrayList<>();
        List<MemberStatus> answers = new ArrayList<>();
        Map<Long, ObjectNode> byMember = new HashMap<>();
        statuses.forEach((endpoint, call) ->
                await(call, endpoint.toString(), errors)
                        .ifPresent(status -> {
                            ObjectNode json = store.objectNode();
                            write(status, json);
                            more.accept(endpoint, json);
                            answers.add(status);
                            byMember.put(status.identity().memberId(), json);
                        }));
        answers.stream()
                .max(
                        Comparator.<MemberStatus>comparingLong(each -> each.identity().revision())
                                .thenComparingLong(each -> each.raft().term())
                                .thenComparing(MemberStatus::isLeader))
                .ifPresent(newest -> writeSummary(newest, store));
        ArrayNode list = store.putArray("members");
        // If no endpoint answers, their errors say all.
        List<String> listErrors = answers.isEmpty() ? new ArrayList<>() : errors;
        for (Member member : await(members, "the list of members", listErrors).orElse(List.of())) {
            ObjectNode json = list.addObject();
            json.put("id", Long.toHexString(member.id())).put("name", member.name());
            member.clientUrls().forEach(json.putArray("clientURLs")::add);
            json.put("learner", member.learner());
            Optional.ofNullable(byMember.get(member.id()))
                    .ifPresent(status -> json.set("status", status));
        }
        // etcd lacks this call, and a store that is down has its errors already.
        FollowProgress progress = following.exceptionally(_ -> FollowProgress.NONE).join();
        if (progress.phase() != FollowProgress.Phase.NONE) {
            writeProgress(progress, store.putObject("follow"));
        }
        errors.forEach(store.putArray("errors")::add);
    }

    private static void writeProgress(FollowProgress progress, ObjectNode json) {
        json.put("phase", progress.phase().name())
                .put("sourceRevision", Long.toString(progress.sourceRevision()))
                .put("lagSeconds", progress.lag().toNanos() / 1e9)
                .put("problem", progress.problem());
        if (progress.isBehind()) {
            json.put("warning", BEHIND);
        }
        progress.sourceEndpoints().forEach(json.putArray("sourceEndpoints")::add);
    }

    private static void writeSummary(MemberStatus status, ObjectNode store) {
        store.put("revision", Long.toString(status.identity().revision()));
        if (status.raft().leaderId() != 0) {
            store.put("leader", Long.toHexString(status.raft().leaderId()));
        }
        store.put("sizeBytes", status.size().totalBytes())
                .put("quotaBytes", status.size().quotaBytes());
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
            errors.add(describe(of, failed));
            return Optional.empty();
        }
    }

    /// Names the subject once, which the client's own texts do already.
    static String describe(String subject, CompletionException failed) {
        String text =
                failed.getCause() instanceof StoreException refusal
                        ? refusal.text()
                        : ConnectionFailure.describe(failed);
        return text.contains(subject) ? text : subject + ": " + text;
    }
}
