import { h, render } from "preact";
import { borrowSession, restoreSession, signInWithLink } from "./api/session";
import { App } from "./app";
import { readAddress } from "./ui/navigation";
import { followTheme } from "./ui/theme";

/** The token of a link leaves the address, and so the tab's history, before it is used. */
async function followAddress(): Promise<void> {
  const token = /^#token=(.*)/.exec(location.hash)?.[1];
  if (token !== undefined) history.replaceState(null, "", location.pathname);
  readAddress();
  if (token !== undefined) await signInWithLink(token);
}

followTheme();
restoreSession();
addEventListener("hashchange", () => void followAddress());
await followAddress();
await borrowSession();
render(<App />, document.body.appendChild(document.createElement("div")));
