package io.leme.gateway.http.filter;

import io.leme.gateway.http.Request;
import io.leme.machinery.meta.format.IpAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The `sourceIPs` of an event: the addresses in `X-Forwarded-For`, that in `X-Real-Ip`, and that
/// of the peer. Only the last is beyond the control of the caller.
public final class SourceIps {
    private SourceIps() {}

    static List<String> of(Request request) {
        Optional<String> peer = peer(request.remote());
        String forwarded = request.header("x-forwarded-for");
        String real = request.header("x-real-ip");
        if (forwarded.isEmpty() && real.isEmpty()) {
            return peer.map(List::of).orElse(List.of());
        }
        List<String> all = new ArrayList<>();
        for (String hop : forwarded.split(",", -1)) {
            canonical(hop.strip()).ifPresent(all::add);
        }
        canonical(real).filter(each -> !all.contains(each)).ifPresent(all::add);
        peer.filter(each -> all.isEmpty() || !all.getLast().equals(each)).ifPresent(all::add);
        return all;
    }

    /// @param remote the text of a socket address, such as `/10.0.0.1:443` or `/[::1%1]:443`
    public static Optional<String> peer(String remote) {
        int from = remote.indexOf('/') + 1;
        int to = remote.lastIndexOf(':');
        if (from == 0 || to <= from) {
            return Optional.empty();
        }
        if (remote.charAt(from) != '[') {
            return Optional.of(remote.substring(from, to));
        }
        int zone = remote.indexOf('%', from);
        return canonical(remote.substring(from + 1, zone < 0 ? to - 1 : zone));
    }

    private static Optional<String> canonical(String text) {
        return IpAddress.isLiteral(text)
                ? Optional.of(new IpAddress(InetAddress.ofLiteral(text)).toString())
                : Optional.empty();
    }
}
