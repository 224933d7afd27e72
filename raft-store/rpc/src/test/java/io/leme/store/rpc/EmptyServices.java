package io.leme.store.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.leme.store.command.MemberAlarm;
import io.leme.store.consensus.Health.Verdict;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.rpc.http.HttpAccessRules;
import io.leme.store.rpc.http.HttpEndpoints;
import io.leme.store.rpc.http.JsonGateway;
import io.leme.store.service.AppointedLeadership;
import io.leme.store.service.BoundedExecutor;
import io.leme.store.service.maintenance.HealthChecks;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The services behind the JSON gateway, which answer each request at once with an empty response.
public final class EmptyServices extends io.grpc.Channel {
    private EmptyServices() {}

    /// The member behind them has an alarm, and is stopping.
    public static HttpEndpoints endpoints() {
        return new HttpEndpoints(
                stoppingMember(),
                () -> "",
                new BoundedExecutor(Runnable::run),
                Optional.of(new JsonGateway(new EmptyServices(), () -> false)),
                new HttpAccessRules(true, Set.of(), Set.of(), Set.of()));
    }

    private static HealthChecks stoppingMember() {
        ReadViewSource views =
                () -> {
                    throw new StoreErrorException(StoreError.STOPPED);
                };
        var state =
                new HealthChecks.MemberState(
                        () -> List.of(new MemberAlarm(1, MemberAlarm.Kind.NO_SPACE)),
                        () -> false,
                        () -> Verdict.ALONE);
        return new HealthChecks(
                new AppointedLeadership(1, 1), new NoQuorum(), views, Duration.ofDays(1), state);
    }

    /// Never responds, because another thread would pass a response on.
    private static final class NoQuorum implements ReadIndex {
        @Override
        public CompletableFuture<Void> await() {
            return new CompletableFuture<>();
        }

        @Override
        public CompletableFuture<Void> confirmLeadership() {
            return await();
        }
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        return new ClientCall<>() {
            private Listener<A> listener;

            @Override
            public void start(Listener<A> responses, Metadata headers) {
                listener = responses;
            }

            @Override
            public void request(int messages) {}

            @Override
            public void cancel(String message, Throwable cause) {}

            @Override
            public void sendMessage(Q request) {
                assertThat(method.parseRequest(((Message) request).toByteString().newInput()))
                        .isEqualTo(request);
                listener.onMessage(method.parseResponse(InputStream.nullInputStream()));
            }

            @Override
            public void halfClose() {
                listener.onClose(Status.OK, new Metadata());
            }
        };
    }

    @Override
    public String authority() {
        return "empty";
    }
}
