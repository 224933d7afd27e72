package org.apache.ratis.server.impl;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.function.CheckedFunction;

/// Has Ratis call each member where it is now, with or without TLS.
///
/// Ratis 3.3.0 keeps the first address that it learns of a member, takes a configuration that
/// differs only in addresses for no change, and calls either all members with TLS or none.
///
/// Test: `MovedMemberTest`.
public final class PeerProxies {
    private final PeerProxyMap<?> proxies;
    private final RaftProperties properties;
    private final CheckedFunction<RaftPeer, Object, IOException> ratis;
    private final Function<RaftPeer, Target> targets;

    /// Where the connections go that exist.
    private final Map<RaftPeer, Target> connected = new HashMap<>();

    /// @param address host and port
    /// @param secure whether to use TLS, if the server has certificates
    public record Target(String address, boolean secure) {}

    @SuppressWarnings("unchecked") // the type of the field
    private PeerProxies(RaftServer.Division division, Function<RaftPeer, Target> targets) {
        this.targets = targets;
        properties = division.getRaftServer().getProperties();
        proxies =
                ((RaftServerRpcWithProxy<?, ?>) ((RaftServerImpl) division).getServerRpc())
                        .getProxies();
        ratis =
                (CheckedFunction<RaftPeer, Object, IOException>)
                        RatisInternals.CREATE_PROXY.get(proxies);
    }

    /// Called once, before the server starts.
    ///
    /// @param targets tells where a member of the configuration is called
    public static PeerProxies install(
            RaftServer.Division division, Function<RaftPeer, Target> targets) {
        var installed = new PeerProxies(division, targets);
        CheckedFunction<RaftPeer, Object, IOException> create = installed::create;
        RatisInternals.CREATE_PROXY.set(installed.proxies, create);
        return installed;
    }

    /// Replaces the connections to members that are called elsewhere now. May block for seconds.
    public void update() {
        moved().forEach(proxies::resetProxy);
    }

    private synchronized List<RaftPeerId> moved() {
        List<RaftPeer> moved =
                connected.keySet().stream()
                        .filter(peer -> !targets.apply(peer).equals(connected.get(peer)))
                        .toList();
        moved.forEach(connected::remove);
        return moved.stream().map(RaftPeer::getId).toList();
    }

    private synchronized Object create(RaftPeer configured) throws IOException {
        Target target = targets.apply(configured);
        connected.put(configured, target);
        RaftPeer peer = RaftPeer.newBuilder(configured).setAddress(target.address()).build();
        return target.secure() ? ratis.apply(peer) : createPlaintext(peer);
    }

    /// As Ratis creates a proxy, with gRPC's shared event loops.
    @SuppressWarnings("IllegalCatch") // what a method handle throws
    private Object createPlaintext(RaftPeer peer) {
        try {
            return RatisInternals.NEW_PROXY.invoke(
                    peer,
                    GrpcConfigKeys.Server.stubPoolSize(properties),
                    GrpcConfigKeys.flowControlWindow(properties, _ -> {}).getSizeInt(),
                    RaftServerConfigKeys.Rpc.requestTimeout(properties),
                    (SslContext) null,
                    GrpcConfigKeys.Server.heartbeatChannel(properties),
                    (EventLoopGroup) null);
        } catch (RuntimeException | Error known) {
            throw known;
        } catch (Throwable other) {
            throw new IllegalStateException(other);
        }
    }
}
