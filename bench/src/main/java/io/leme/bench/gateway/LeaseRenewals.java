package io.leme.bench.gateway;

import io.leme.bench.http.HttpConnections;
import io.leme.bench.http.ResponseHandler;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// Renews node leases as kubelets do: each renewal contains the resource version of the last
/// response.
///
/// Each lease belongs to one slot, so that its renewals don't overlap.
public final class LeaseRenewals implements HttpLoad.RequestSource {
    private static final int LEASES_PER_SLOT = 16;
    private static final int READ_BYTES = 2048;

    private final String path;
    private final int slots;
    private final AtomicReferenceArray<String> versions;

    /// @param path of the leases
    public LeaseRenewals(String path, int slots) {
        this.path = path;
        this.slots = slots;
        this.versions = new AtomicReferenceArray<>(slots * LEASES_PER_SLOT);
    }

    @Override
    public void send(HttpConnections connections, int slot, long number, ResponseHandler handler) {
        int lease = lease(slot, number);
        String version = versions.get(lease);
        if (version == null) {
            byte[] body = RequestBodies.lease(lease, "", Instant.now());
            connections.send(slot, HttpMethod.POST, path, body, handler);
        } else {
            byte[] body = RequestBodies.lease(lease, version, Instant.now());
            String renewed = path + "/" + RequestBodies.leaseName(lease);
            connections.send(slot, HttpMethod.PUT, renewed, body, handler);
        }
    }

    @Override
    public void read(int slot, long number, String response) {
        String version = ResourceVersionParser.first(response);
        if (!version.isEmpty()) {
            versions.set(lease(slot, number), version);
        }
    }

    @Override
    public int readBytes() {
        return READ_BYTES;
    }

    private int lease(int slot, long number) {
        return (int) (number / slots % LEASES_PER_SLOT) * slots + slot;
    }
}
