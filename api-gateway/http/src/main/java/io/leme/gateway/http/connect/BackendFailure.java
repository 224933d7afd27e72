package io.leme.gateway.http.connect;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/// Describes a failed connection to a kubelet or a pod. The common failures have the words of
/// kube-apiserver, because guides to troubleshooting quote them.
final class BackendFailure {
    private static final Pattern TLS_ALERT = Pattern.compile("Received fatal alert: (\\w+)");

    private BackendFailure() {}

    static String describe(IOException failure) {
        String message = String.valueOf(failure.getMessage());
        Matcher alert = TLS_ALERT.matcher(message);
        return switch (failure) {
            case SSLException _ when alert.find() ->
                    "remote error: tls: " + alert.group(1).replace('_', ' ');
            case ConnectException _, NoRouteToHostException _ ->
                    "connect: " + message.toLowerCase(Locale.ROOT);
            case SocketTimeoutException _ -> "i/o timeout";
            case IOException _ when failure.getClass() == IOException.class -> message;
            default -> failure.toString();
        };
    }
}
