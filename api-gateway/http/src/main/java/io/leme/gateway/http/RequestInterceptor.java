package io.leme.gateway.http;

/// Sees each request of the port when its user is known, and before it has a seat of priority and
/// fairness or is authorized.
@FunctionalInterface
public interface RequestInterceptor {
    /// May block the request, and may call [Exchange#setResourceDecorator].
    void intercept(Exchange exchange);
}
