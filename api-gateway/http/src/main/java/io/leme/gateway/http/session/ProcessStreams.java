package io.leme.gateway.http.session;

import java.io.InputStream;
import java.io.OutputStream;

/// The streams of a process in a container. Those that the client did not ask for are empty, or
/// drop what is written.
///
/// @param resize the sizes of the terminal as JSON; must be read or closed
/// @param tty whether the process has a terminal
public record ProcessStreams(
        InputStream stdin,
        OutputStream stdout,
        OutputStream stderr,
        InputStream resize,
        boolean tty) {}
