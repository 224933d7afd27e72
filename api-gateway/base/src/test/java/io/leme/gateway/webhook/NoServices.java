package io.leme.gateway.webhook;

import java.io.IOException;
import java.net.InetSocketAddress;

/// A cluster without services, for webhooks that are called by their URLs.
public final class NoServices implements ServiceResolver {
    @Override
    public InetSocketAddress resolve(ServiceReference service) throws IOException {
        throw new IOException("service \"" + service.name() + "\" not found");
    }
}
