package io.leme.bench.gateway;

import io.leme.testbed.body.ProtobufBodies;
import io.leme.testbed.body.RequestBodies;
import io.leme.testbed.http.HttpLoad;
import io.leme.testbed.http.MessageScanner;
import io.leme.testbed.http.OutgoingRequest;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// Renews node leases as kubelets do: each renewal has the resource version of the last response.
/// Each lease belongs to one slot, so that its renewals don't overlap.
final class LeaseRenewals implements HttpLoad.RequestSource {
    private static final int READ_BYTES = 2048;
    private static final String VERSION_FIELD = "\"resourceVersion\":\"";

    private final String path;
    private final int slots;
    private final int leasesPerSlot;
    private final boolean protobuf;
    private final AtomicReferenceArray<String> versions;

    LeaseRenewals(BenchNamespace namespace, int leasesPerSlot, boolean protobuf) {
        this.path = namespace.leases();
        this.slots = namespace.connections().slots();
        this.leasesPerSlot = leasesPerSlot;
        this.protobuf = protobuf;
        this.versions = new AtomicReferenceArray<>(slots * leasesPerSlot);
    }

    @Override
    public OutgoingRequest request(int slot, long number) {
        int lease = lease(slot, number);
        String version = Objects.requireNonNullElse(versions.get(lease), "");
        HttpMethod method = version.isEmpty() ? HttpMethod.POST : HttpMethod.PUT;
        String target = version.isEmpty() ? path : path + "/" + RequestBodies.leaseName(lease);
        byte[] json = RequestBodies.lease(lease, version, Instant.now());
        return protobuf
                ? OutgoingRequest.protobuf(
                        method, target, ProtobufBodies.of(new String(json, StandardCharsets.UTF_8)))
                : OutgoingRequest.of(method, target, json);
    }

    @Override
    public void read(int slot, long number, String response) {
        int lease = lease(slot, number);
        if (protobuf) {
            MessageScanner.ofObject(head -> versions.set(lease, head.version()))
                    .read(Unpooled.copiedBuffer(response, StandardCharsets.ISO_8859_1));
            return;
        }
        int field = response.indexOf(VERSION_FIELD);
        if (field >= 0) {
            int start = field + VERSION_FIELD.length();
            versions.set(lease, response.substring(start, response.indexOf('"', start)));
        }
    }

    @Override
    public int readBytes() {
        return READ_BYTES;
    }

    private int lease(int slot, long number) {
        return (int) (number / slots % leasesPerSlot) * slots + slot;
    }
}
