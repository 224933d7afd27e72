package io.leme.gateway.authn;

/// A configured rule about callers can't be evaluated, or is not met. The message says why.
public final class AccessRuleException extends Exception {
    private static final long serialVersionUID = 1L;

    public AccessRuleException(String message) {
        super(message, null, false, false);
    }
}
