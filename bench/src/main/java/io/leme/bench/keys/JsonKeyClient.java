package io.leme.bench.keys;

import static io.leme.bench.keys.KeyClient.expect;

import io.leme.testbed.load.Loads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/// etcd's API as JSON, below `/v3`.
record JsonKeyClient(HttpServers servers) implements KeyClient {
    private static final String ENCODED_VALUE = base64(VALUE);
    private static final String TXN =
            """
            {"compare":[{"key":"$KEY","result":"GREATER","target":"VERSION","version":"0"}],\
            "success":[{"request_put":{"key":"$KEY","value":"$VALUE"}}],\
            "failure":[{"request_range":{"key":"$KEY"}}]}\
            """;

    @Override
    public void get(Tenant tenant, String key) throws IOException, InterruptedException {
        HttpServers.expectKeys(post(tenant, "kv/range", "{" + key(key) + "}"), 1);
    }

    @Override
    public void list(Tenant tenant, int limit) throws IOException, InterruptedException {
        String end = base64(Loads.endOfPrefix(tenant.keys().prefix()).toStringUtf8());
        String request =
                "{"
                        + key(tenant.prefix())
                        + ",\"range_end\":\""
                        + end
                        + "\",\"limit\":"
                        + limit
                        + "}";
        HttpServers.expectKeys(post(tenant, "kv/range", request), limit);
    }

    @Override
    public void put(Tenant tenant, String key) throws IOException, InterruptedException {
        var _ = post(tenant, "kv/put", "{" + key(key) + ",\"value\":\"" + ENCODED_VALUE + "\"}");
    }

    @Override
    public void delete(Tenant tenant, String key) throws IOException, InterruptedException {
        String result = post(tenant, "kv/deleterange", "{" + key(key) + "}");
        expect(HttpServers.field(result, "deleted").equals("1"), result);
    }

    @Override
    public void transact(Tenant tenant, String key) throws IOException, InterruptedException {
        String result =
                post(
                        tenant,
                        "kv/txn",
                        TXN.replace("$KEY", base64(key)).replace("$VALUE", ENCODED_VALUE));
        expect(result.contains("\"succeeded\":true"), result);
    }

    @Override
    public long grant(Tenant tenant) throws IOException, InterruptedException {
        return Long.parseLong(
                HttpServers.field(
                        post(tenant, "lease/grant", "{\"TTL\":" + LEASE_SECONDS + "}"), "ID"));
    }

    @Override
    public void renew(Tenant tenant, long lease) throws IOException, InterruptedException {
        String result = post(tenant, "lease/keepalive", "{\"ID\":\"" + lease + "\"}");
        expect(Long.parseLong(HttpServers.field(result, "TTL")) > 0, result);
    }

    @Override
    public void revoke(Tenant tenant, long lease) throws IOException, InterruptedException {
        var _ = post(tenant, "lease/revoke", "{\"ID\":\"" + lease + "\"}");
    }

    @Override
    public void lock(Tenant tenant, String name, long lease)
            throws IOException, InterruptedException {
        String held =
                post(
                        tenant,
                        "lock/lock",
                        "{\"name\":\"" + base64(name) + "\",\"lease\":\"" + lease + "\"}");
        var _ = post(tenant, "lock/unlock", "{\"key\":\"" + HttpServers.field(held, "key") + "\"}");
    }

    @Override
    public OpenWatch watch(Tenant tenant, String key) throws InterruptedException {
        return servers.watch(
                tenant,
                "POST",
                "/v3/watch",
                "{\"create_request\":{" + key(key) + "}}",
                List.of("\"created\":true", "\"events\":"));
    }

    private String post(Tenant tenant, String method, String json)
            throws IOException, InterruptedException {
        return servers.send(tenant, "POST", "/v3/" + method, json);
    }

    private static String key(String key) {
        return "\"key\":\"" + base64(key) + "\"";
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
