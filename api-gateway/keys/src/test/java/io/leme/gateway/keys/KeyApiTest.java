package io.leme.gateway.keys;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.Query;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class KeyApiTest {
    @Test
    void onlyRequestsForKeysWaitForTheStart() throws Exception {
        var started = new CountDownLatch(1);
        Handler gateway =
                KeyApi.across(
                        started, _ -> Reply.text(started.getCount() == 0 ? Reply.OK : 503, ""));
        var put = new FutureTask<>(() -> gateway.handle(request("/kv/default/a")));
        Thread waiting = Thread.startVirtualThread(put);
        eventually(() -> waiting.getState() == Thread.State.TIMED_WAITING);

        assertThat(gateway.handle(request("/api/v1/namespaces/default")).code()).isEqualTo(503);
        started.countDown();

        assertThat(put.get().code()).isEqualTo(Reply.OK);
    }

    private static Exchange request(String path) {
        return new Exchange(
                new Request(
                        "PUT",
                        path,
                        path,
                        Query.EMPTY,
                        _ -> List.of(),
                        Set::of,
                        new Credentials(List.of(), Optional.empty()),
                        "",
                        () -> new byte[0],
                        _ -> {},
                        _ -> {}));
    }
}
