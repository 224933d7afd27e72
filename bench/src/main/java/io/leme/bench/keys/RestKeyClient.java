package io.leme.bench.keys;

import static io.leme.bench.keys.KeyClient.expect;

import java.io.IOException;
import java.util.List;

/// The gateway's REST API.
record RestKeyClient(HttpServers servers) implements KeyClient {
    private static final String TXN =
            """
            {"if":[{"key":"$KEY","is":">","version":0}],\
            "then":[{"put":{"key":"$KEY","value":"$VALUE"}}],"else":[{"get":{"key":"$KEY"}}]}\
            """;

    @Override
    public void get(Tenant tenant, String key) throws IOException, InterruptedException {
        String value = send(tenant, "GET", "/kv/", "/" + key, "");
        expect(value.equals(VALUE), value);
    }

    @Override
    public void list(Tenant tenant, int limit) throws IOException, InterruptedException {
        HttpServers.expectKeys(
                send(tenant, "GET", "/kv/", "/?prefix=" + tenant.prefix() + "&limit=" + limit, ""),
                limit);
    }

    @Override
    public void put(Tenant tenant, String key) throws IOException, InterruptedException {
        var _ = send(tenant, "PUT", "/kv/", "/" + key, VALUE);
    }

    @Override
    public void delete(Tenant tenant, String key) throws IOException, InterruptedException {
        String result = send(tenant, "DELETE", "/kv/", "/" + key, "");
        expect(result.contains("\"deleted\":1"), result);
    }

    @Override
    public void transact(Tenant tenant, String key) throws IOException, InterruptedException {
        String result =
                send(
                        tenant,
                        "POST",
                        "/txn/",
                        "",
                        TXN.replace("$KEY", key).replace("$VALUE", VALUE));
        expect(result.contains("\"succeeded\":true"), result);
    }

    @Override
    public long grant(Tenant tenant) throws IOException, InterruptedException {
        String lease = send(tenant, "POST", "/leases/", "?ttl=" + LEASE_SECONDS + "s", "");
        return Long.parseUnsignedLong(HttpServers.field(lease, "lease"), 16);
    }

    @Override
    public void renew(Tenant tenant, long lease) throws IOException, InterruptedException {
        var _ = send(tenant, "PUT", "/leases/", "/" + Long.toHexString(lease), "");
    }

    @Override
    public void revoke(Tenant tenant, long lease) throws IOException, InterruptedException {
        var _ = send(tenant, "DELETE", "/leases/", "/" + Long.toHexString(lease), "");
    }

    @Override
    public void lock(Tenant tenant, String name, long lease)
            throws IOException, InterruptedException {
        String lock = "/" + name + "?lease=" + Long.toHexString(lease);
        var _ = send(tenant, "POST", "/locks/", lock, "");
        var _ = send(tenant, "DELETE", "/locks/", lock, "");
    }

    @Override
    public OpenWatch watch(Tenant tenant, String key) throws InterruptedException {
        return servers.watch(
                tenant,
                "GET",
                "/kv/" + tenant.namespace() + "/" + key + "?watch=1",
                "",
                List.of("\"PUT\""));
    }

    private String send(Tenant tenant, String method, String collection, String rest, String body)
            throws IOException, InterruptedException {
        return servers.send(tenant, method, collection + tenant.namespace() + rest, body);
    }
}
