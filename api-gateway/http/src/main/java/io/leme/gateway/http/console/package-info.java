/// Serves the console: its static files, and the tokens by which a browser signs in.
///
/// The console has no rights of its own. Its page calls the ordinary API with a bearer token, so
/// authentication, authorization and audit apply as to any client. A *link* carries a token that is
/// good for one sign-in, which starts a *session* of the user for whom the link was made. Both are
/// in this gateway's memory only. No cookie is set, so no other site can act through the browser.
@NullMarked
package io.leme.gateway.http.console;

import org.jspecify.annotations.NullMarked;
