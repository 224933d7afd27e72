package io.leme.gateway.history.store;

import io.leme.client.LemeClient;
import io.leme.client.config.Endpoint;
import io.leme.client.maintenance.FollowProgress;
import io.leme.client.maintenance.Maintenance;
import io.leme.client.maintenance.Member;
import io.leme.client.maintenance.MemberStatus;
import io.leme.gateway.history.store.StoreHealth.MemberHealth;
import io.leme.gateway.history.store.StoreHealth.RaftRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import java.util.function.Function;

/// Asks some endpoints, and the members that they list, for their health. No call needs a quorum,
/// and each URL has a client and a thread of its own, so that a hung member delays no other.
public final class StoreSurvey {
    /// Longer than a console's, because it includes connecting.
    public static final Duration PATIENCE = Duration.ofSeconds(4);

    /// Avoids `multipliedBy`, because that initializes `BigDecimal`, which takes a new JVM 10 ms.
    private static final Duration METRICS_PATIENCE = PATIENCE.plus(PATIENCE);

    private static final int MAX_URLS = 32;
    private static final Comparator<MemberAnswer> BY_PROGRESS =
            Comparator.<MemberAnswer>comparingLong(each -> each.status().raft().term())
                    .thenComparing(each -> each.status().isLeader())
                    .thenComparing(each -> each.status().raft().leaderId() != 0)
                    .thenComparingLong(each -> each.status().raft().appliedIndex());

    private final List<String> endpoints;
    private final Function<String, LemeClient> clients;
    private final MetricsReader metrics;
    private final Set<String> asked = new HashSet<>();
    private final Map<String, MemberAnswer> answers = new ConcurrentHashMap<>();
    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private final Phaser running = new Phaser(1);

    /// Begins to ask.
    ///
    /// @param clients opens a client of one URL, on any thread
    public StoreSurvey(
            List<String> endpoints, Function<String, LemeClient> clients, MetricsReader metrics) {
        this.endpoints = List.copyOf(endpoints);
        this.clients = clients;
        this.metrics = metrics;
        endpoints.forEach(this::begin);
    }

    private synchronized void begin(String url) {
        if (asked.size() == MAX_URLS || !asked.add(url)) {
            return;
        }
        running.register();
        Thread.startVirtualThread(() -> {
            try (LemeClient client = clients.apply(url)) {
                answers.put(url, ask(url, client.maintenance()));
            } catch (CompletionException failed) {
                failures.put(url, StoreStatus.describe(url, failed));
            } catch (RuntimeException unusable) {
                failures.put(url, url + ": " + unusable.getMessage());
            } finally {
                running.arriveAndDeregister();
            }
        });
    }

    private MemberAnswer ask(String url, Maintenance member) {
        Endpoint endpoint = member.endpoints().getFirst();
        // Both requests open a connection, and their handshakes overlap.
        var page = metrics.read(endpoint, METRICS_PATIENCE);
        MemberStatus status = StoreStatus.within(PATIENCE, member.statusAsync(endpoint)).join();
        var follow =
                StoreStatus.briefly(member.followProgressAsync())
                        .exceptionally(_ -> FollowProgress.NONE);
        List<Member> listed =
                StoreStatus.briefly(member.membersAsync(false))
                        .exceptionally(_ -> List.of())
                        .join();
        // A password that was meant for TLS is never sent without it.
        listed.stream()
                .filter(each -> each.id() != status.identity().memberId())
                .flatMap(each -> each.clientUrls().stream())
                .filter(each -> each.startsWith("https:") || !metrics.usesTls(endpoint))
                .forEach(this::begin);
        boolean inProcess = endpoint.security() == Endpoint.Security.IN_PROCESS;
        MetricsPage figures = inProcess ? metricsAtPort(status, listed) : page.join();
        return new MemberAnswer(url, status, listed, follow.join(), figures);
    }

    /// A member in this process serves its metrics only at its port.
    private MetricsPage metricsAtPort(MemberStatus own, List<Member> listed) {
        return listed.stream()
                .filter(each -> each.id() == own.identity().memberId())
                .flatMap(each -> each.clientUrls().stream())
                .filter(url -> url.startsWith("http"))
                .map(url -> metrics.read(Endpoint.parse(url), PATIENCE).join())
                .filter(page -> !page.text().isEmpty())
                .findFirst()
                .orElse(MetricsPage.NONE);
    }

    /// Waits for the answers. The store is that of the first endpoint that lists its members.
    public StoreHealth health(String name) {
        running.arriveAndAwaitAdvance();
        Optional<MemberAnswer> first =
                endpoints.stream()
                        .map(answers::get)
                        .filter(each -> each != null && !each.members().isEmpty())
                        .findFirst();
        if (first.isEmpty()) {
            return new StoreHealth(
                    name,
                    List.of(),
                    false,
                    0,
                    List.of(),
                    null,
                    endpoints.stream().map(this::whyNoList).toList());
        }
        List<MemberAnswer> own =
                answers.values().stream()
                        .filter(each -> each.cluster() == first.get().cluster())
                        .sorted(BY_PROGRESS.reversed())
                        .toList();
        MemberAnswer newest = own.getFirst();
        List<MemberHealth> members =
                own.stream()
                        .filter(each -> !each.members().isEmpty())
                        .limit(1)
                        .flatMap(each -> each.members().stream())
                        .map(each -> member(each, own))
                        .sorted(Comparator.comparing(MemberHealth::name))
                        .toList();
        return new StoreHealth(
                name,
                members,
                newest.status().raft().leaderId() != 0,
                newest.status().identity().revision(),
                newest.alarms().toList(),
                newest.sourceLag(),
                endpointErrors(first.get(), members));
    }

    private String whyNoList(String url) {
        MemberAnswer answer = answers.get(url);
        if (answer == null) {
            return whyAbsent(url);
        }
        return url
                + ": "
                + (answer.sickness().isEmpty()
                        ? "it does not list the members"
                        : answer.sickness());
    }

    private String whyAbsent(String url) {
        return failures.getOrDefault(
                url,
                url + (answers.containsKey(url) ? " leads to another member" : " was not asked"));
    }

    /// A failed endpoint may be another name of a member that is reported as unreachable.
    private List<String> endpointErrors(MemberAnswer first, List<MemberHealth> members) {
        List<String> errors = new ArrayList<>();
        for (String url : endpoints) {
            MemberAnswer answer = answers.get(url);
            if (answer != null && answer.cluster() != first.cluster()) {
                errors.add(url + " and " + first.url() + " belong to different clusters");
            } else if (answer == null && members.stream().allMatch(each -> each.status() != null)) {
                errors.add(whyAbsent(url));
            }
        }
        return errors;
    }

    /// @param own the most advanced first
    private MemberHealth member(Member listed, List<MemberAnswer> own) {
        String id = Long.toHexString(listed.id());
        String url = listed.clientUrls().stream().findFirst().orElse("");
        RaftRole unlessLeading = listed.learner() ? RaftRole.LEARNER : RaftRole.FOLLOWER;
        long newestIndex =
                own.stream().mapToLong(each -> each.status().raft().appliedIndex()).max().orElse(0);
        Optional<MemberAnswer> answer =
                own.stream()
                        .filter(each -> each.id() == listed.id())
                        .min(Comparator.comparing(each -> each.metrics().text().isEmpty()));
        return new MemberHealth(
                id,
                listed.name().isEmpty() ? id : listed.name(),
                own.getFirst().status().raft().leaderId() == listed.id()
                        ? RaftRole.LEADER
                        : unlessLeading,
                url,
                answer.map(each -> each.figures(newestIndex)).orElse(null),
                answer.map(MemberAnswer::sickness)
                        .orElse(
                                url.isEmpty()
                                        ? "it was added, but has not started"
                                        : whyAbsent(url)));
    }
}
