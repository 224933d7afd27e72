package io.leme.gateway.config.serving;

import java.util.List;
import java.util.regex.Pattern;

/// The header fields for browsers.
///
/// @param transportSecurity directives of `Strict-Transport-Security`; empty for no such field
/// @param allowedOrigins scripts of the origins in which one of these is found may call the gateway
public record BrowserSettings(List<String> transportSecurity, List<Pattern> allowedOrigins) {
    public static final BrowserSettings NONE = new BrowserSettings(List.of(), List.of());

    public BrowserSettings {
        transportSecurity = List.copyOf(transportSecurity);
        allowedOrigins = List.copyOf(allowedOrigins);
    }
}
