package io.leme.store.rpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamBytesTest {
    @ParameterizedTest
    @CsvSource({
        "/v3lockpb.Lock/Lock, 14336",
        "/v3electionpb.Election/Campaign, 14336",
        "/v3electionpb.Election/Observe, 14336",
        "/v3beta/lock/lock?x, 14336",
        "/v3lockpb.Lock/Unlock, 2560",
        "/etcdserverpb.Watch/Watch, 2560",
        "'', 2560"
    })
    void aWaiterCountsWithItsThreadAndItsWatch(String path, int bytes) {
        assertThat(StreamAdmission.heapBytes(path)).isEqualTo(bytes);
    }
}
