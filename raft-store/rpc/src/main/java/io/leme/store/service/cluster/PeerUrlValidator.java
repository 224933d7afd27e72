package io.leme.store.service.cluster;

import io.leme.store.config.SocketUrl;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;

/// Checks the peer URLs of a member as etcd checks them: `http://host:port`, without a path.
final class PeerUrlValidator {
    private PeerUrlValidator() {}

    static boolean areValid(List<String> urls) {
        return !urls.isEmpty() && urls.stream().allMatch(PeerUrlValidator::isValid);
    }

    private static boolean isValid(String text) {
        try {
            URI url = new URI(text);
            var socket = new SocketUrl(url);
            return ("http".equals(url.getScheme()) || "https".equals(url.getScheme()))
                    && !socket.host().isEmpty()
                    && socket.port() > 0
                    && (url.getPath() == null || url.getPath().isEmpty());
        } catch (URISyntaxException none) {
            return false;
        }
    }
}
