package io.leme.gateway.controller.certificate;

import io.leme.gateway.apiclient.ApiClient;
import io.leme.gateway.apiclient.ApiKind;
import io.leme.gateway.apiclient.Conditions;
import io.leme.gateway.informer.Controller;
import io.leme.gateway.informer.ControllerContext;
import io.leme.gateway.informer.Informer;
import io.leme.gateway.meta.KubernetesTime;
import io.leme.gateway.meta.NamespacedName;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Deletes a request an hour after it was answered, or after a day without an answer.
///
/// It waits in wall time, because otherwise a request would be gone before a person could approve
/// it when cluster time runs fast.
final class CsrCleaner {
    private static final Duration ANSWERED = Duration.ofHours(1);
    private static final Duration UNANSWERED = Duration.ofDays(1);

    private final ControllerContext context;
    private final Informer requests;
    private final ApiClient client;
    private final Controller controller;

    private CsrCleaner(ControllerContext context, ApiClient client) {
        this.context = context;
        this.requests = context.informer(ApiKind.SIGNING_REQUEST);
        this.client = client;
        this.controller = context.controller("csr-cleaner", 1, this::sync);
    }

    static void register(ControllerContext context, ApiClient client) {
        var self = new CsrCleaner(context, client);
        self.controller.watch(self.requests);
    }

    private void sync(NamespacedName key) {
        requests.get(key)
                .ifPresent(request -> {
                    Duration left = Duration.between(context.now(), expiry(new Csr(request)));
                    if (left.isPositive()) {
                        controller.enqueueAfterWallTime(
                                key, left.compareTo(UNANSWERED) < 0 ? left : UNANSWERED);
                    } else {
                        client.delete(request);
                    }
                });
    }

    private static Instant expiry(Csr csr) {
        Optional<Instant> approved = updated(csr, Csr.APPROVED);
        return updated(csr, Csr.DENIED)
                .or(() -> updated(csr, Csr.FAILED))
                .or(() -> approved.filter(_ -> csr.isIssued()))
                .map(answered -> answered.plus(ANSWERED))
                .orElseGet(() -> approved.orElseGet(csr.object()::created).plus(UNANSWERED));
    }

    private static Optional<Instant> updated(Csr csr, String condition) {
        return KubernetesTime.parse(
                Conditions.find(csr.object().status(), condition)
                        .path("lastUpdateTime")
                        .asText(""));
    }
}
