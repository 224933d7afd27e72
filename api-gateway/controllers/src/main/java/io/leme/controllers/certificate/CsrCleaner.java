package io.leme.controllers.certificate;

import io.leme.controllers.informer.ApiFields;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.owner.ExpiredObjects;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.pki.IssuedCertificates;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// Deletes a request an hour after it was answered, after a day without an answer, or when its
/// certificate has expired. One that has only conditions of other types stays, as in Kubernetes.
///
/// It waits in unscaled time, because otherwise a request would be gone before a person could
/// approve it when cluster time runs fast.
public final class CsrCleaner extends ObjectController {
    private static final Duration ANSWERED = Duration.ofHours(1);
    private static final Duration UNANSWERED = Duration.ofDays(1);

    private CsrCleaner(ControllerContext context) {
        super(context, ApiKind.SIGNING_REQUEST, 2, Csr.ACCOUNT);
    }

    public static void register(ControllerContext context) {
        var self = new CsrCleaner(context);
        self.controller.watch(self.objects);
    }

    @Override
    protected void sync(KubeObject request) {
        Optional<Duration> left =
                expiry(new Csr(request)).map(end -> context.monotonic().until(end));
        if (left.isPresent() && controller.elapsedOrRequeue(request.key(), left.get())) {
            ExpiredObjects.delete(client, request);
        }
    }

    private Optional<MonotonicTime> expiry(Csr csr) {
        if (csr.object().status().path("conditions").isEmpty()) {
            return Optional.of(after(csr, csr.object().created(), UNANSWERED));
        }
        return Stream.of(
                        updated(csr, Csr.DENIED).map(time -> after(csr, time, ANSWERED)),
                        updated(csr, Csr.FAILED).map(time -> after(csr, time, ANSWERED)),
                        updated(csr, Csr.APPROVED)
                                .map(time -> after(csr, time, lifeAfterApproval(csr, time))))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
    }

    private MonotonicTime after(Csr csr, Instant timestamp, Duration life) {
        return controller.since(csr.object().key(), csr.object().uid(), timestamp).plus(life);
    }

    /// An approval that is dated in the future counts from now, as its timer does.
    private Duration lifeAfterApproval(Csr csr, Instant approved) {
        Instant from = approved.isAfter(context.now()) ? context.now() : approved;
        return IssuedCertificates.notAfter(csr.object().status().path("certificate").asText(""))
                .map(from::until)
                .filter(valid -> valid.compareTo(ANSWERED) < 0)
                .orElse(csr.isIssued() ? ANSWERED : UNANSWERED);
    }

    private static Optional<Instant> updated(Csr csr, String condition) {
        return ApiFields.time(csr.object().condition(condition).json().path("lastUpdateTime"));
    }
}
