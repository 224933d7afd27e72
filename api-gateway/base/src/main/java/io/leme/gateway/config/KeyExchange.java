package io.leme.gateway.config;

/// The key exchanges of TLS, the preferred ones first.
public enum KeyExchange {
    X25519_MLKEM768(4588, "X25519MLKEM768"),
    X25519(29, "x25519"),
    P256(23, "secp256r1"),
    P384(24, "secp384r1"),
    P521(25, "secp521r1");

    private final int id;
    private final String groupName;

    KeyExchange(int id, String groupName) {
        this.id = id;
        this.groupName = groupName;
    }

    /// The number of its group in the protocol.
    public int id() {
        return id;
    }

    public String groupName() {
        return groupName;
    }
}
