package io.leme.gateway.http.session;

import java.util.ArrayList;
import java.util.List;

/// The standard streams that a client asks for.
///
/// @param stderr never with a terminal, which has one output
public record StreamOptions(boolean stdin, boolean stdout, boolean stderr, boolean tty) {
    public StreamOptions {
        stderr = stderr && !tty;
    }

    /// The `streamType` headers of the SPDY streams, in the order in which clients open them.
    List<String> streamTypes(int version) {
        List<String> types = new ArrayList<>(List.of("error"));
        if (stdin) {
            types.add("stdin");
        }
        if (stdout) {
            types.add("stdout");
        }
        if (stderr) {
            types.add("stderr");
        }
        if (tty && version >= 3) {
            types.add("resize");
        }
        return types;
    }
}
