package io.leme.store.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthUser;
import io.leme.store.auth.CallerIdentity;
import io.leme.store.auth.SimpleTokenProvider;
import io.leme.store.auth.TokenProvider;
import io.leme.store.base.KeyInterval;
import io.leme.store.base.Ticker;
import io.leme.store.command.Login;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.fairness.Requester;
import io.leme.store.service.CallerAuthenticator;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// A member that has applied the log up to entry 9, asked with logins of this and that entry.
class AuthInterceptorTest {
    private static final AuthState AUTH_ON =
            new AuthState(true, 2, new TreeMap<>(), new TreeMap<>());
    private static final long APPLIED = 9;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final SimpleTokenProvider tokens =
            new SimpleTokenProvider(Ticker.SYSTEM, Duration.ofMinutes(5));
    private final AtomicReference<AuthState> state = new AtomicReference<>(AUTH_ON);
    @AutoClose private final LoopbackServer member = member(PATIENCE);

    /// @param patience how long it waits for a login that it has yet to apply
    private LoopbackServer member(Duration patience) {
        var callers = callers(patience);
        return LoopbackServer.open(
                List.of(
                        new PutsAsCaller(callers).bindService(),
                        new RenewsAsCaller(callers).bindService()),
                List.of(new AuthInterceptor(callers, (call, metadata) -> Optional.empty())),
                1024);
    }

    @Test
    void aLoginThatIsKnownPasses() throws Exception {
        tokens.add("known.9", "user");

        assertThat(put("known.9").get()).isEqualTo(PutResponse.getDefaultInstance());
    }

    @Test
    void aCallWaitsForALoginThatThisMemberHasYetToApply() throws Exception {
        var answer = put("late.10");
        assertThat(isStillWaiting(answer)).isTrue();

        tokens.add("late.10", "user");

        assertThat(answer.get()).isEqualTo(PutResponse.getDefaultInstance());
    }

    @Test
    void aCallWaitsForALoginOfTheEntryThatIsBeingApplied() throws Exception {
        var answer = put("now.9");
        assertThat(isStillWaiting(answer)).isTrue();

        tokens.add("now.9", "user");

        assertThat(answer.get()).isEqualTo(PutResponse.getDefaultInstance());
    }

    @Test
    void aCallThatIsCancelledWhileItWaitsIsNeverStarted() {
        List<String> started = new ArrayList<>();
        var metadata = new Metadata();
        metadata.put(CallerCredentials.TOKEN, "late.10");
        var interceptor =
                new AuthInterceptor(
                        callers(PATIENCE),
                        (_, _) -> {
                            started.add("call");
                            return Optional.empty();
                        });
        interceptor.interceptCall(null, metadata, null).onCancel();

        tokens.add("late.10", "user");

        assertThat(started).isEmpty();
    }

    @Test
    void aLoginThatDoesNotComeIsNone() {
        try (LoopbackServer impatient = member(Duration.ofMillis(1))) {
            assertThat(refusal(put(impatient, "invented.99")))
                    .isEqualTo(Status.Code.UNAUTHENTICATED);
        }
    }

    @Test
    void aLoginOfAnEarlierEntryIsNotWaitedFor() {
        var answer = put("ended.8");

        assertThat(answer.isDone()).isTrue();
        assertThat(refusal(answer)).isEqualTo(Status.Code.UNAUTHENTICATED);
        assertThat(refusal(put("no entry"))).isEqualTo(Status.Code.UNAUTHENTICATED);
    }

    @Test
    void aStreamShowsWhoItIsWhenAuthenticationIsTurnedOnLater() throws Exception {
        var request = LeaseKeepAliveRequest.getDefaultInstance();
        tokens.add("known.9", "user");
        state.set(AuthState.FRESH);
        var stream =
                LeaseGrpc.newBlockingV2Stub(member.channel())
                        .withInterceptors(showing("known.9"))
                        .leaseKeepAlive();
        stream.write(request);
        assertThat(stream.read()).isNotNull();

        state.set(AUTH_ON);
        stream.write(request);

        assertThat(stream.read()).isNotNull();
        stream.cancel("seen", null);
    }

    @Test
    void theFirstOfSeveralTokensCounts() {
        var metadata = new Metadata();
        metadata.put(CallerCredentials.AUTHORIZATION, "Bearer other.1");
        metadata.put(CallerCredentials.TOKEN, "first.2");
        metadata.put(CallerCredentials.TOKEN, "second.3");

        assertThat(CallerCredentials.token(metadata)).contains("first.2");
    }

    @Test
    void anEndedTokenHindersNoLogin() throws Exception {
        var done = CompletableFuture.<Result>completedFuture(new Result.Done(1));
        var proposer =
                new CallerProposer((_, _, _) -> done, callers(PATIENCE), _ -> Requester.MEMBER);
        Context call =
                new CallerCredentials(Optional.of("ended.1"), Optional.empty()).addTo(Context.ROOT);

        assertThat(call.call(() -> proposer.propose(new Login("user", 2, "new")))).isCompleted();
        assertThat(call.call(() -> proposer.propose(new RevokeLease(1))))
                .isCompletedExceptionally();
    }

    @Test
    void aTokenThatIsNewerThanThePermissionsHereReadsNothing() {
        var root = new AuthUser("root", "", new TreeSet<>(List.of("root")));
        var known = new AuthState(true, 2, new TreeMap<>(Map.of("root", root)), new TreeMap<>());
        TokenProvider signed =
                (token, _) -> Optional.of(new CallerIdentity("root", Long.parseLong(token)));
        var callers = new CallerAuthenticator(() -> known, signed, lag(PATIENCE));
        Range all = Range.of(KeyInterval.EVERYTHING);

        callers.find(Optional.of("2"), Optional.empty()).requireRead(all);
        assertThatThrownBy(() -> callers.find(Optional.of("3"), Optional.empty()).requireRead(all))
                .hasMessage(StoreError.AUTH_OLD_REVISION.text());
    }

    private CallerAuthenticator callers(Duration patience) {
        return new CallerAuthenticator(state::get, tokens, lag(patience));
    }

    private static CallerAuthenticator.Lag lag(Duration patience) {
        return new CallerAuthenticator.Lag(() -> APPLIED, patience, Runnable::run);
    }

    private ListenableFuture<PutResponse> put(String token) {
        return put(member, token);
    }

    private static ListenableFuture<PutResponse> put(LoopbackServer asked, String token) {
        return KVGrpc.newFutureStub(asked.channel())
                .withInterceptors(showing(token))
                .put(PutRequest.getDefaultInstance());
    }

    private static ClientInterceptor showing(String token) {
        var metadata = new Metadata();
        metadata.put(CallerCredentials.TOKEN, token);
        return MetadataUtils.newAttachHeadersInterceptor(metadata);
    }

    private static Status.Code refusal(ListenableFuture<PutResponse> answer) {
        var failure =
                catchThrowableOfType(
                        ExecutionException.class,
                        () -> Uninterruptibles.getUninterruptibly(answer));
        return ((StatusRuntimeException) failure.getCause()).getStatus().getCode();
    }

    private static boolean isStillWaiting(ListenableFuture<PutResponse> answer)
            throws InterruptedException, ExecutionException {
        try {
            answer.get(50, TimeUnit.MILLISECONDS);
            return false;
        } catch (TimeoutException still) {
            return true;
        }
    }

    private static final class PutsAsCaller extends KVGrpc.KVImplBase {
        private final CallerAuthenticator callers;

        private PutsAsCaller(CallerAuthenticator callers) {
            this.callers = callers;
        }

        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> answer) {
            try {
                CallerCredentials.caller(callers).requireUser();
                answer.onNext(PutResponse.getDefaultInstance());
                answer.onCompleted();
            } catch (StoreErrorException refused) {
                answer.onError(Statuses.of(refused.error()).asRuntimeException());
            }
        }
    }

    private static final class RenewsAsCaller extends LeaseGrpc.LeaseImplBase {
        private final CallerAuthenticator callers;

        private RenewsAsCaller(CallerAuthenticator callers) {
            this.callers = callers;
        }

        @Override
        public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
                StreamObserver<LeaseKeepAliveResponse> answer) {
            return new StreamObserver<>() {
                @Override
                public void onNext(LeaseKeepAliveRequest request) {
                    try {
                        CallerCredentials.caller(callers).requireUser();
                        answer.onNext(LeaseKeepAliveResponse.getDefaultInstance());
                    } catch (StoreErrorException refused) {
                        answer.onError(Statuses.of(refused.error()).asRuntimeException());
                    }
                }

                @Override
                public void onError(Throwable gone) {}

                @Override
                public void onCompleted() {}
            };
        }
    }
}
