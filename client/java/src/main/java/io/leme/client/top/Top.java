package io.leme.client.top;

import io.leme.client.error.Await;
import java.util.List;
import java.util.Optional;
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

    /// The calls that have waited over 10 ms for their share of a member. They are counted like the
    /// rates of a report, and members of release 0.4 have none.
    default CompletableFuture<TopReport.Rates> heldBackAsync(TopQuery query) {
        return CompletableFuture.completedFuture(
                new TopReport.Rates(List.of(), List.of(), List.of(), Optional.empty()));
    }

    default TopReport.Rates heldBack(TopQuery query) {
        return Await.answer(heldBackAsync(query));
    }
}
