package io.leme.bench.keys;

import static io.leme.bench.keys.KeyClient.expect;
import static io.leme.client.kv.ByteSequence.utf8;

import io.leme.client.LemeClient;
import io.leme.client.LemeClientBuilder;
import io.leme.client.concurrency.Session;
import io.leme.client.config.TlsMaterial;
import io.leme.client.kv.Compare;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.Operation;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.Txn;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.Watcher;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.load.Target;
import java.net.URI;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Leme's Java client, with the credentials of one tenant. Its locks use its own session.
record JavaKeyClient(LemeClient client, Session session) implements KeyClient {
    static JavaKeyClient connect(Target target, Tenant tenant, Closer closer) {
        LemeClientBuilder builder =
                LemeClient.builder()
                        .endpoints(
                                target.endpoints().stream()
                                        .map(URI::toString)
                                        .toArray(String[]::new))
                        .tls(TlsMaterial.trusting(target.tls().orElseThrow().trustedCa()))
                        .requestTimeout(TIMEOUT);
        LemeClient client =
                closer.add(
                        (tenant.token().isEmpty()
                                        ? builder
                                        : builder.user("application", tenant.token()))
                                .build());
        return new JavaKeyClient(client, closer.add(Session.open(client, LEASE_SECONDS)));
    }

    @Override
    public void get(Tenant tenant, String key) {
        var found = client.kv().get(utf8(key));
        expect(found.first().isPresent(), found);
    }

    @Override
    public void list(Tenant tenant, int limit) {
        var found =
                client.kv()
                        .range(
                                KeyRange.prefix(utf8(tenant.prefix())),
                                RangeOptions.standard().withLimit(limit));
        expect(found.kvs().size() == limit, found);
    }

    @Override
    public void put(Tenant tenant, String key) {
        var _ = client.kv().put(utf8(key), utf8(VALUE));
    }

    @Override
    public void delete(Tenant tenant, String key) {
        var result = client.kv().delete(utf8(key));
        expect(result.deleted() == 1, result);
    }

    @Override
    public void transact(Tenant tenant, String key) {
        Txn txn =
                Txn.when(Compare.present(utf8(key)))
                        .then(Operation.put(utf8(key), utf8(VALUE)))
                        .otherwise(Operation.get(utf8(key)));
        var result = client.kv().txn(txn);
        expect(result.succeeded(), result);
    }

    @Override
    public long grant(Tenant tenant) {
        return client.leases().grant(LEASE_SECONDS).id();
    }

    @Override
    public void renew(Tenant tenant, long lease) {
        long seconds = client.leases().keepAliveOnce(lease);
        expect(seconds > 0, seconds);
    }

    @Override
    public void revoke(Tenant tenant, long lease) {
        var _ = client.leases().revoke(lease);
    }

    @Override
    public void lock(Tenant tenant, String name, long lease) throws InterruptedException {
        session.lock(name).acquire().close();
    }

    @Override
    public OpenWatch watch(Tenant tenant, String key)
            throws InterruptedException, ExecutionException, TimeoutException {
        var events = new LinkedBlockingQueue<WatchEvent>();
        Watcher watcher = client.watches().watch(KeyRange.single(utf8(key)), events::add);
        var _ = watcher.created().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        return new OpenWatch() {
            @Override
            public void awaitEvent() throws InterruptedException {
                var _ = KeyClient.next(events);
            }

            @Override
            public void close() {
                watcher.close();
            }
        };
    }
}
