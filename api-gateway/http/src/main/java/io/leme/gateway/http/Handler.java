package io.leme.gateway.http;

/// Handles requests.
@FunctionalInterface
public interface Handler {
    /// Returns the reply; an `ApiException` stands for the Status that it carries.
    Reply handle(Exchange exchange);
}
