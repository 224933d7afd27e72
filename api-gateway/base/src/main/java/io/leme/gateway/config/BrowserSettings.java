package io.leme.gateway.config;

import java.util.List;
import java.util.regex.Pattern;

/// The settings for browsers: HSTS, CORS and the console.
///
/// @param transportSecurity directives of `Strict-Transport-Security`; empty for no such field
/// @param allowedOrigins scripts of the origins in which one of these is found may call the gateway
/// @param console whether the console is served
public record BrowserSettings(
        List<String> transportSecurity, List<Pattern> allowedOrigins, boolean console) {
    public static final BrowserSettings NONE = new BrowserSettings(List.of(), List.of(), false);

    public BrowserSettings {
        transportSecurity = List.copyOf(transportSecurity);
        allowedOrigins = List.copyOf(allowedOrigins);
    }
}
