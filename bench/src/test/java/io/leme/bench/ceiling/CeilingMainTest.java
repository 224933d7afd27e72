package io.leme.bench.ceiling;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.store.net.NettyPorts;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Target;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.TxnRequest;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class CeilingMainTest {
    @Test
    void answersUnaryCallsAndStoresNothing() throws IOException {
        ByteString key = ByteString.copyFromUtf8("a");
        var loops = NettyPorts.eventLoops("ceiling", 1);
        var server = CeilingMain.start(0, loops, loops);
        try (Connections connections = Connections.open(at(server.getPort()), 1)) {
            KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(connections.get(0));

            assertThat(kv.put(PutRequest.newBuilder().setKey(key).build()).hasHeader()).isTrue();
            assertThat(kv.range(RangeRequest.newBuilder().setKey(key).build()).getKvsList())
                    .isEmpty();
            assertThat(kv.txn(TxnRequest.getDefaultInstance()).getSucceeded()).isTrue();
        } finally {
            server.shutdownNow();
            var _ = loops.shutdownGracefully();
        }
    }

    private static Target at(int port) {
        return Target.plain(List.of(URI.create("http://127.0.0.1:" + port)));
    }
}
