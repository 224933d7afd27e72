package io.leme.bench.gateway;

import io.leme.bench.body.ProtobufBodies;
import io.leme.bench.http.HttpConnections;
import io.leme.bench.http.OutgoingRequest;
import io.leme.bench.http.ResponseHandler;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// Renews one lease in each slot, in protobuf, with the version of the last response.
final class ProtobufLeaseRenewals implements HttpLoad.RequestSource {
    private final String path;
    private final AtomicReferenceArray<String> versions;

    /// @param path of the leases
    ProtobufLeaseRenewals(String path, int slots) {
        this.path = path;
        this.versions = new AtomicReferenceArray<>(slots);
    }

    @Override
    public void send(HttpConnections connections, int slot, long number, ResponseHandler handler) {
        String version = Objects.requireNonNullElse(versions.get(slot), "");
        byte[] json = RequestBodies.lease(slot, version, Instant.now());
        byte[] lease = ProtobufBodies.of(new String(json, StandardCharsets.UTF_8));
        connections.send(
                slot,
                version.isEmpty()
                        ? OutgoingRequest.protobuf(HttpMethod.POST, path, lease)
                        : OutgoingRequest.protobuf(
                                HttpMethod.PUT, path + "/" + RequestBodies.leaseName(slot), lease),
                handler);
    }

    @Override
    public void read(int slot, long number, String response) {
        try {
            versions.set(
                    slot,
                    ProtobufHead.resourceVersion(response.getBytes(StandardCharsets.ISO_8859_1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public int readBytes() {
        return ProtobufHead.BYTES;
    }
}
