package io.leme.client.grpc.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.leme.client.config.Endpoint;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.netty.channel.ConnectTimeoutException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateExpiredException;
import java.util.EnumSet;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class StoreExceptionsTest {
    private final ManagedChannel channel = InProcessChannelBuilder.forName("nowhere").build();
    private final EndpointChannel member =
            new EndpointChannel(
                    0,
                    Endpoint.parse("http://h:1"),
                    true,
                    EndpointChannel.Lanes.shared(channel),
                    new OpenCalls(),
                    System::nanoTime);

    @AfterEach
    void close() {
        channel.shutdownNow();
    }

    @Test
    void lostWritesHaveAnUnknownOutcomeAndLostReadsDoNot() {
        for (Status lost :
                new Status[] {
                    Status.UNAVAILABLE,
                    Status.DEADLINE_EXCEEDED,
                    Status.CANCELLED,
                    Status.INTERNAL,
                    Status.UNKNOWN,
                    Status.ABORTED
                }) {
            assertThat(family(lost, CallKind.READ, true)).isEqualTo(ErrorFamily.NOT_NOW);
            assertThat(family(lost, CallKind.WRITE, false)).isEqualTo(ErrorFamily.NOT_NOW);
            assertThat(family(lost, CallKind.WRITE, true)).isEqualTo(ErrorFamily.UNKNOWN_OUTCOME);
        }
    }

    @Test
    void aConnectionThatHasJustClosedIsUnavailable() {
        Status closed = Status.UNKNOWN.withCause(new ClosedChannelException());

        assertThat(StoreExceptions.of(closed, CallKind.WRITE, false, member).code())
                .isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(family(closed, CallKind.WRITE, true)).isEqualTo(ErrorFamily.UNKNOWN_OUTCOME);
    }

    @Test
    void rejectedWritesAreReportedAsRejected() {
        for (Status refused :
                new Status[] {
                    Status.INVALID_ARGUMENT,
                    Status.NOT_FOUND,
                    Status.FAILED_PRECONDITION,
                    Status.OUT_OF_RANGE,
                    Status.PERMISSION_DENIED,
                    Status.UNAUTHENTICATED,
                    Status.UNIMPLEMENTED
                }) {
            assertThat(family(refused, CallKind.WRITE, true)).isEqualTo(ErrorFamily.REJECTED);
        }
    }

    @Test
    void aWriteThatIsRefusedAtALimitHadNoEffect() {
        Status full =
                Status.RESOURCE_EXHAUSTED.withDescription(
                        "etcdserver: too many leases, revoke some");

        assertThat(family(full, CallKind.WRITE, true)).isEqualTo(ErrorFamily.NOT_NOW);
    }

    @Test
    void theErrorTextOverridesTheStatusCode() {
        Status busy = Status.UNKNOWN.withDescription("etcdserver: too many requests");

        StoreException failure = StoreExceptions.of(busy, CallKind.WRITE, true, member);

        assertThat(failure.code()).isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);
        assertThat(failure.reason()).isEqualTo(ErrorReason.TOO_MANY_REQUESTS);
        assertThat(failure.family()).isEqualTo(ErrorFamily.NOT_NOW);
    }

    @Test
    void aWriteToAStoreWithoutSpaceHasAnUnknownOutcome() {
        Status full =
                Status.RESOURCE_EXHAUSTED.withDescription(
                        "etcdserver: mvcc: database space exceeded");

        assertThat(family(full, CallKind.WRITE, true)).isEqualTo(ErrorFamily.UNKNOWN_OUTCOME);
    }

    @Test
    void aWriteWithoutALeaderWasNotApplied() {
        Status headless = Status.UNAVAILABLE.withDescription("etcdserver: no leader");

        assertThat(family(headless, CallKind.WRITE, true)).isEqualTo(ErrorFamily.NOT_NOW);
    }

    @Test
    void theServersTextIsUnchangedAndTheClientsNamesTheMember() {
        Status sentResponses = Status.UNAVAILABLE.withDescription("etcdserver: leader changed");
        Status seen =
                Status.UNAVAILABLE
                        .withDescription("io exception")
                        .withCause(new ConnectException("Connection refused"));

        assertThat(StoreExceptions.of(sentResponses, CallKind.READ, true, member).text())
                .isEqualTo("etcdserver: leader changed");
        assertThat(StoreExceptions.of(seen, CallKind.READ, true, member).text())
                .isEqualTo("the connection to http://h:1 failed: it was refused");
    }

    @Test
    void theCancelReasonOfAWatcherContainsTheStatus() {
        StoreException refusal =
                StoreExceptions.ofCancelReason(
                        "rpc error: code = PermissionDenied desc = etcdserver: permission denied");

        assertThat(refusal.code()).isEqualTo(ErrorCode.PERMISSION_DENIED);
        assertThat(refusal.text()).isEqualTo("etcdserver: permission denied");
        assertThat(StoreExceptions.ofCancelReason("mvcc: watcher range is empty").code())
                .isEqualTo(ErrorCode.FAILED_PRECONDITION);
    }

    @Test
    void aStreamReconnectsUnlessEveryMemberWouldRefuseIt() {
        assertThat(isFinal(Status.UNAVAILABLE, "etcdserver: no leader")).isFalse();
        assertThat(isFinal(Status.INTERNAL, "reset")).isFalse();
        assertThat(isFinal(Status.FAILED_PRECONDITION, "etcdserver: rpc not supported for learner"))
                .isFalse();
        assertThat(isFinal(Status.PERMISSION_DENIED, "etcdserver: permission denied")).isTrue();
        assertThat(isFinal(Status.UNIMPLEMENTED, "unknown service")).isTrue();
    }

    private boolean isFinal(Status status, String text) {
        return StoreExceptions.isFinal(
                StoreExceptions.of(status.withDescription(text), CallKind.READ, true, member));
    }

    private ErrorFamily family(Status status, CallKind kind, boolean sent) {
        return StoreExceptions.of(status, kind, sent, member).family();
    }

    @Test
    void aLinkageErrorIsNeverWorthAnotherAttempt() {
        Status status =
                Status.UNAVAILABLE.withCause(new IllegalStateException(new NoSuchMethodError("m")));

        assertThat(family(status, CallKind.READ, true)).isEqualTo(ErrorFamily.BROKEN);
        assertThat(family(status, CallKind.WRITE, false)).isEqualTo(ErrorFamily.BROKEN);
        assertThat(family(status, CallKind.WRITE, true)).isEqualTo(ErrorFamily.UNKNOWN_OUTCOME);
    }

    @Test
    void everyErrorOfGrpcHasACode() {
        for (Status.Code code : EnumSet.complementOf(EnumSet.of(Status.Code.OK))) {
            assertThat(StoreExceptions.code(code.toStatus()).name()).isEqualTo(code.name());
        }
    }

    @Test
    void aFailedConnectionIsOneSentence() {
        Map<Throwable, String> reasons =
                Map.of(
                        new UnknownHostException("h"),
                        "the host name is unknown",
                        new ConnectTimeoutException("after 3000 ms"),
                        "it timed out",
                        new ClosedChannelException(),
                        "the server closed it",
                        new IOException(),
                        "it broke",
                        new IOException("connect(..) failed: No route to host"),
                        "No route to host",
                        new SSLException(new CertificateExpiredException()),
                        "the server's certificate has expired",
                        new SSLException("error:1000045c:TLSV1_ALERT_CERTIFICATE_REQUIRED"),
                        "the server requires a client certificate");
        Status broken = Status.UNAVAILABLE.withDescription("io exception\nChannel Pipeline: []");

        reasons.forEach((cause, reason) ->
                assertThat(StoreExceptions.ofStreamEnd(broken.withCause(cause), member).text())
                        .isEqualTo("the connection to http://h:1 failed: " + reason));
    }

    @Test
    void aDenialThatSaysWhoMayWriteKeepsItsReason() {
        assertThat(ErrorReason.ofText("etcdserver: permission denied: only a may write"))
                .isEqualTo(ErrorReason.PERMISSION_DENIED);
    }

    @Test
    void theEndOfAConnectionWithAnOldCertificateNamesTheMember() {
        Status ended = Status.UNAVAILABLE.withDescription("Subchannel shutdown invoked");

        assertThat(StoreExceptions.ofStreamEnd(ended, member).text())
                .isEqualTo("the connection to http://h:1 failed: the server closed it");
    }
}
