import { Fragment, h } from "preact";
import { useState } from "preact/hooks";
import { signInReason } from "./api/client";
import { signInWithToken } from "./api/session";
import { BARE_STORE } from "./model/backend";
import { useObservable } from "./ui/hooks";

export function SignIn() {
  const reason = useObservable(signInReason);
  const [token, setToken] = useState("");
  return (
    <main class="sign-in">
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void signInWithToken(token.trim());
        }}
      >
        <img src="icon.svg" alt="" width={40} height={40} />
        <h1>Sign in to Leme</h1>
        {reason && (
          <p class="callout warn" role="alert">
            {reason}
          </p>
        )}
        {BARE_STORE ? (
          <p class="muted">
            Start <code>leme console</code> again, and open the link that it prints.
          </p>
        ) : (
          <>
            <p class="muted">
              Open the link that <code>leme console</code> prints, or paste a token that the gateway
              accepts. The console can do what that user may do.
            </p>
            <label>
              Bearer token
              <input
                type="password"
                autocomplete="off"
                autofocus
                required
                value={token}
                onInput={(event) => setToken(event.currentTarget.value)}
              />
            </label>
            <button class="primary">Sign in</button>
          </>
        )}
      </form>
    </main>
  );
}
