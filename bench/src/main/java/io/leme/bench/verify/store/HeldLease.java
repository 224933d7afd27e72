package io.leme.bench.verify.store;

import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrantResponse;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import io.leme.wire.rpc.LeaseRevokeRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/// Renews or revokes one lease, and tracks the responses. Closing it records them.
final class HeldLease implements AutoCloseable {
    /// The shortest that etcd grants with its default election timeout.
    static final Duration TIME_TO_LIVE = Duration.ofSeconds(2);

    private final RoamingCaller caller;
    private final Recording recording;
    private final long id;
    private long promisedUntil;
    private OptionalLong released = OptionalLong.empty();
    private OptionalLong reportedGone = OptionalLong.empty();
    private OptionalLong revokedAtRevision = OptionalLong.empty();

    private HeldLease(RoamingCaller caller, Recording recording, long id, long promisedUntil) {
        this.caller = caller;
        this.recording = recording;
        this.id = id;
        this.promisedUntil = promisedUntil;
    }

    static Optional<HeldLease> grant(RoamingCaller caller, Recording recording) {
        var request = LeaseGrantRequest.newBuilder().setTTL(TIME_TO_LIVE.toSeconds()).build();
        Call<?, LeaseGrantResponse> call = caller.call(LeaseGrpc.getLeaseGrantMethod(), request);
        return call.outcome()
                .value()
                .map(lease ->
                        new HeldLease(
                                caller, recording, lease.getID(), after(call, lease.getTTL())));
    }

    long id() {
        return id;
    }

    void renew() {
        var request = LeaseKeepAliveRequest.newBuilder().setID(id).build();
        Call<?, LeaseKeepAliveResponse> call =
                caller.call(LeaseGrpc.getLeaseKeepAliveMethod(), request);
        call.outcome()
                .value()
                .ifPresent(renewal -> {
                    if (renewal.getTTL() > 0) {
                        promisedUntil = after(call, renewal.getTTL());
                    } else {
                        noteGone(call);
                    }
                });
    }

    void revoke() {
        release(System.nanoTime());
        var request = LeaseRevokeRequest.newBuilder().setID(id).build();
        caller.call(LeaseGrpc.getLeaseRevokeMethod(), request)
                .outcome()
                .value()
                .ifPresent(revoked ->
                        revokedAtRevision = OptionalLong.of(revoked.getHeader().getRevision()));
    }

    /// Notes that the lease or its lock may end from that time on.
    void release(long nanos) {
        released = OptionalLong.of(released.orElse(nanos));
    }

    /// Notes if a call that has used the lease did not find it.
    void noteOutcome(Call<?, ?> call) {
        if (call.outcome().failedWith("lease not found")) {
            noteGone(call);
        }
    }

    private void noteGone(Call<?, ?> call) {
        reportedGone = OptionalLong.of(reportedGone.orElse(call.returned()));
    }

    private static long after(Call<?, ?> call, long seconds) {
        return call.invoked() + Duration.ofSeconds(seconds).toNanos();
    }

    @Override
    public void close() {
        recording.add(new LeaseLife(id, promisedUntil, released, reportedGone, revokedAtRevision));
    }
}
