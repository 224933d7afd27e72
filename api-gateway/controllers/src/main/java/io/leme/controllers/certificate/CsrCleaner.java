package io.leme.controllers.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ApiFields;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.ObjectController;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.pki.IssuedCertificates;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// Deletes a request an hour after it was answered, after a day without an answer, or when its
/// certificate has expired. One that has only conditions of other types stays, as in Kubernetes.
///
/// It waits in wall time, because otherwise a request would be gone before a person could approve
/// it when cluster time runs fast.
public final class CsrCleaner extends ObjectController {
    private static final Duration ANSWERED = Duration.ofHours(1);
    private static final Duration UNANSWERED = Duration.ofDays(1);

    private CsrCleaner(ControllerContext context) {
        super(context, ApiKind.SIGNING_REQUEST, 1, Csr.ACCOUNT);
    }

    public static void register(ControllerContext context) {
        var self = new CsrCleaner(context);
        self.controller.watch(self.objects);
    }

    @Override
    protected void sync(KubeObject request) {
        expiry(new Csr(request)).ifPresent(expiry -> deleteAt(expiry, request));
    }

    private void deleteAt(Instant expiry, KubeObject request) {
        Duration left = Duration.between(context.now(), expiry);
        if (left.isPositive()) {
            controller.enqueueAfterWallTime(
                    request.key(), left.compareTo(UNANSWERED) < 0 ? left : UNANSWERED);
        } else {
            client.delete(request);
        }
    }

    private static Optional<Instant> expiry(Csr csr) {
        JsonNode status = csr.object().status();
        if (status.path("conditions").isEmpty()) {
            return Optional.of(csr.object().created().plus(UNANSWERED));
        }
        Optional<Instant> approved = updated(csr, Csr.APPROVED);
        return Stream.of(
                        updated(csr, Csr.DENIED).map(time -> time.plus(ANSWERED)),
                        updated(csr, Csr.FAILED).map(time -> time.plus(ANSWERED)),
                        approved.map(time -> time.plus(csr.isIssued() ? ANSWERED : UNANSWERED)),
                        approved.flatMap(_ ->
                                IssuedCertificates.notAfter(status.path("certificate").asText(""))))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
    }

    private static Optional<Instant> updated(Csr csr, String condition) {
        return ApiFields.time(csr.object().condition(condition).json().path("lastUpdateTime"));
    }
}
