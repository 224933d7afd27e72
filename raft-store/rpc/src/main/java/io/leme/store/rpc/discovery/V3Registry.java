package io.leme.store.rpc.discovery;

import io.leme.store.config.DiscoverySettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The keys of a cluster in a service with etcd's v3 discovery protocol.
public final class V3Registry implements DiscoveryRegistry {
    private final DiscoveryClient client;
    private final String sizeKey;
    private final String membersPrefix;

    /// @throws IOException when the files for TLS cannot be used
    public V3Registry(DiscoverySettings.V3 settings) throws IOException {
        this.client = new DiscoveryClient(settings);
        String cluster = ("/_etcd/registry/" + settings.token() + "/").replaceAll("/+", "/");
        this.sizeKey = cluster + "_config/size";
        this.membersPrefix = cluster + "members/";
    }

    @Override
    public Optional<String> size() throws IOException {
        return client.withPrefix(sizeKey).stream()
                .filter(stored -> stored.getKey().toStringUtf8().equals(sizeKey))
                .map(stored -> stored.getValue().toStringUtf8())
                .findFirst();
    }

    @Override
    public List<Entry> entries() throws IOException {
        return client.withPrefix(membersPrefix).stream()
                .map(stored ->
                        new Entry(
                                stored.getKey().toStringUtf8().substring(membersPrefix.length()),
                                stored.getValue().toStringUtf8(),
                                stored.getCreateRevision()))
                .toList();
    }

    @Override
    public void register(String memberId, String peerUrls) throws IOException {
        client.put(membersPrefix + memberId, peerUrls);
    }

    @Override
    public void close() {
        client.close();
    }
}
