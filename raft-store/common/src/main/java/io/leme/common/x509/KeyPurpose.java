package io.leme.common.x509;

/// An extended key usage that a chain is verified for.
enum KeyPurpose {
    SERVER("1.3.6.1.5.5.7.3.1"),
    CLIENT("1.3.6.1.5.5.7.3.2");

    private final String identifier;

    KeyPurpose(String identifier) {
        this.identifier = identifier;
    }

    String identifier() {
        return identifier;
    }
}
