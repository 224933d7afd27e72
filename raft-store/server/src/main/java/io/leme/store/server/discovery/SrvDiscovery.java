package io.leme.store.server.discovery;

import io.leme.store.config.DiscoverySettings;
import io.leme.store.config.SocketUrl;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/// Reads the initial members from the SRV records `_etcd-server-ssl._tcp` (https) and
/// `_etcd-server._tcp` (http) of a domain.
///
/// Unlike etcd, it does not leave out a target whose name has no address yet, because members that
/// start at different times would then disagree on their cluster.
///
/// @param servers `dns:` for those of the system, or `dns://host:port`
record SrvDiscovery(String servers) {
    /// Returns the members in the syntax of `--initial-cluster`. This member is the one with the
    /// address of one of its URLs; the others are named by their hosts and ports, until they have
    /// started.
    String initialCluster(DiscoverySettings.Dns settings, String name, List<URI> own)
            throws IOException {
        String suffix = settings.serviceSuffix() + "._tcp." + settings.domain();
        String secure = "_etcd-server-ssl" + suffix;
        String plain = "_etcd-server" + suffix;
        List<URI> urls = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        Map.of("https", secure, "http", plain)
                .forEach((scheme, service) -> {
                    try {
                        urls.addAll(lookUp(scheme, service));
                    } catch (NamingException failure) {
                        failures.add(service + ": " + failure);
                    }
                });
        if (urls.isEmpty()) {
            throw new IOException(
                    failures.isEmpty()
                            ? "there are no SRV records for " + secure + " or " + plain
                            : "cannot look up SRV records: " + String.join("; ", failures));
        }
        List<String> members =
                urls.stream()
                        .sorted()
                        .map(url -> (isOwn(url, own) ? name : url.getAuthority()) + "=" + url)
                        .toList();
        return String.join(",", members);
    }

    private static boolean isOwn(URI url, List<URI> own) {
        return own.stream().map(SocketUrl::new).anyMatch(new SocketUrl(url)::isSameSocket);
    }

    // JNDI takes its environment as a Hashtable. Its DNS provider returns records as text, and
    // deserializes nothing.
    @SuppressWarnings({"JdkObsolete", "BanJNDI"})
    private List<URI> lookUp(String scheme, String service) throws NamingException {
        DirContext dns =
                new InitialDirContext(
                        new Hashtable<>(
                                Map.of(
                                        Context.INITIAL_CONTEXT_FACTORY,
                                        "com.sun.jndi.dns.DnsContextFactory",
                                        Context.PROVIDER_URL,
                                        servers)));
        try {
            Attribute records = dns.getAttributes(service, new String[] {"SRV"}).get("SRV");
            return records == null
                    ? List.of()
                    : Collections.list(records.getAll()).stream()
                            // Priority, weight, port and target. The target "." means none.
                            .map(record -> record.toString().split(" "))
                            .filter(fields -> !fields[3].equals("."))
                            .map(fields -> url(scheme, fields[3], fields[2]))
                            .toList();
        } catch (NameNotFoundException none) {
            return List.of();
        } finally {
            dns.close();
        }
    }

    private static URI url(String scheme, String target, String port) {
        return URI.create(scheme + "://" + target.replaceFirst("\\.$", "") + ":" + port);
    }
}
