import { h, options, render } from "preact";
import { borrowSession, restoreSession, signInWithLink } from "./api/session";
import { App } from "./app";
import { printable } from "./model/printable";
import { readAddress } from "./ui/navigation";
import { followTheme } from "./ui/theme";

/** The token of a link leaves the address, and so the tab's history, before it is used. */
async function followAddress(): Promise<void> {
  const token = /^#token=(.*)/.exec(location.hash)?.[1];
  if (token !== undefined) history.replaceState(null, "", location.pathname + location.search);
  readAddress();
  if (token !== undefined) await signInWithLink(token);
}

// Preact passes each element and text through here, so no page can forget to escape stored text.
options.vnode = (node: { props: string | Record<string, unknown> }) => {
  if (typeof node.props === "string") node.props = printable(node.props);
  else if (typeof node.props.title === "string") node.props.title = printable(node.props.title);
};
followTheme();
restoreSession();
addEventListener("hashchange", () => void followAddress());
await followAddress();
await borrowSession();
render(<App />, document.body.appendChild(document.createElement("div")));
