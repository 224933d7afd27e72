package io.leme.gateway.cel.library;

import dev.cel.common.types.CelType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.meta.format.RequestUri;

/// A type of receivers and arguments of functions.
///
/// @param name as used in the names of overloads
/// @param type for the type checker
/// @param valueClass class of the values at run time
record OperandType<A>(String name, CelType type, Class<A> valueClass) {
    static final OperandType<String> TEXT =
            new OperandType<>("string", SimpleType.STRING, String.class);
    static final OperandType<Long> INTEGER = new OperandType<>("int", SimpleType.INT, Long.class);
    static final OperandType<IpAddress> ADDRESS = opaque("ip", "net.IP", IpAddress.class);
    static final OperandType<IpNetwork> NETWORK = opaque("cidr", "net.CIDR", IpNetwork.class);
    static final OperandType<RequestUri> URL = opaque("url", "kubernetes.URL", RequestUri.class);
    static final OperandType<NamedFormat> FORMAT =
            opaque("format", "kubernetes.NamedFormat", NamedFormat.class);
    static final OperandType<SemanticVersion> VERSION =
            opaque("semver", "kubernetes.Semver", SemanticVersion.class);

    static <A> OperandType<A> opaque(String name, String type, Class<A> valueClass) {
        return new OperandType<>(name, OpaqueType.create(type), valueClass);
    }
}
