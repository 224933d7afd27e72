package io.leme.store.rpc.limit;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.HashSet;
import java.util.Set;

/// Stops listening sockets from accepting while too many of their connections are open. Further
/// ones wait in the kernel, where they take no file descriptor. A [ConnectionLimit] alone is not
/// enough, because busy event loops close surplus connections more slowly than they are accepted.
///
/// Threads: the one event loop of the listening sockets.
@ChannelHandler.Sharable
final class AcceptGate extends ChannelInboundHandlerAdapter {
    private final long maxOpen;
    private final Set<Channel> paused = new HashSet<>();
    private long open;

    AcceptGate(long maxOpen) {
        this.maxOpen = maxOpen;
    }

    @Override
    public void channelRead(ChannelHandlerContext socket, Object accepted) {
        if (++open >= maxOpen) {
            socket.channel().config().setAutoRead(false);
            paused.add(socket.channel());
        }
        Channel connection = (Channel) accepted;
        var _ =
                connection
                        .closeFuture()
                        .addListener(_ -> {
                            // The JDK keeps the descriptor of a closed socket until its selector
                            // has run again.
                            LoopTurns.inNextTurn(connection.eventLoop(), () -> closed(socket));
                        });
        socket.fireChannelRead(connection);
    }

    private void closed(ChannelHandlerContext socket) {
        if (socket.channel().isOpen()) {
            socket.executor().execute(this::release);
        }
    }

    private void release() {
        if (--open < maxOpen) {
            paused.forEach(socket -> socket.config().setAutoRead(true));
            paused.clear();
        }
    }
}
