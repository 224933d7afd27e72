package io.leme.client.top;

import io.leme.client.error.Await;
import java.util.concurrent.CompletableFuture;

/// Reads request rates and sizes by prefix and client. Blocking and asynchronous methods, and
/// failures, are as in [io.leme.client.kv.Kv]. etcd fails with the code `UNIMPLEMENTED`.
public interface Top {
    /// The members count only while somebody asks, so the first report has no rates. Ask again
    /// after a second or more.
    CompletableFuture<TopReport> reportAsync(TopQuery query);

    default TopReport report(TopQuery query) {
        return Await.answer(reportAsync(query));
    }
}
