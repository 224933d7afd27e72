package io.leme.gateway.keys.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.leme.client.error.StoreException;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.keys.store.Operations;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GrpcFramesTest {
    @Test
    void unknownFieldsAreDropped() {
        var unknown =
                com.google.protobuf.UnknownFieldSet.newBuilder()
                        .addField(
                                99,
                                com.google.protobuf.UnknownFieldSet.Field.newBuilder()
                                        .addVarint(1)
                                        .build())
                        .build();
        PutRequest known = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();

        TxnRequest parsed =
                txn(
                        GrpcFrames.framed(
                                TxnRequest.newBuilder()
                                        .addSuccess(
                                                Operations.of(
                                                        known.toBuilder()
                                                                .setUnknownFields(unknown)
                                                                .build()))
                                        .build()));

        assertThat(parsed.getSuccess(0).getRequestPut()).isEqualTo(known);
    }

    @Test
    void aTransactionOfCountlessEmptyOperationsIsRefusedBeforeItIsParsed() {
        var inner =
                TxnRequest.newBuilder()
                        .addAllFailure(Collections.nCopies(5000, RequestOp.getDefaultInstance()))
                        .build();
        byte[] body =
                GrpcFrames.framed(TxnRequest.newBuilder().addSuccess(Operations.of(inner)).build());

        assertThatThrownBy(() -> txn(body)).hasMessageContaining("too many operations");
    }

    @Test
    void damagedBodiesFailOnlyWithAStatus() {
        var put =
                Operations.put(ByteString.copyFromUtf8("key"), ByteString.copyFromUtf8("value"), 7);
        byte[] whole =
                GrpcFrames.framed(
                        TxnRequest.newBuilder()
                                .addSuccess(
                                        Operations.of(
                                                TxnRequest.newBuilder().addFailure(put).build()))
                                .build());
        var random = new Random(1);
        int refused = 0;
        for (int i = 0; i < 5000; i++) {
            byte[] body =
                    Arrays.copyOf(
                            whole,
                            random.nextInt(8) == 0
                                    ? 1 + random.nextInt(whole.length)
                                    : whole.length);
            body[random.nextInt(body.length)] = (byte) random.nextInt();
            try {
                var _ = txn(body);
            } catch (StoreException expected) {
                refused++;
            }
        }
        assertThat(refused).isBetween(1, 4999);
    }

    private static TxnRequest txn(byte[] body) {
        var request =
                new Request(
                        "POST",
                        "",
                        "",
                        Query.EMPTY,
                        _ -> List.of(),
                        Set::of,
                        new Credentials(List.of(), Optional.empty()),
                        "",
                        () -> body,
                        _ -> {},
                        _ -> {});
        return GrpcFrames.single(request, TxnRequest.parser(), GrpcFrames.LARGE);
    }
}
