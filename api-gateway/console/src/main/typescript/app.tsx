import { type ComponentChildren, Fragment, h } from "preact";
import { useEffect, useErrorBoundary, useState } from "preact/hooks";
import { ApiError, connected, session } from "./api/client";
import { discover } from "./api/kinds";
import { namespaceToOpen } from "./api/namespace-keys";
import { signOut } from "./api/session";
import { isBehind } from "./api/stores";
import { ClusterPage } from "./cluster/cluster-page";
import { KeysPage } from "./keys/keys-page";
import { NamespaceKeysPage } from "./keys/namespace-keys-page";
import { BARE_STORE, SERVER } from "./model/backend";
import { hashOf, PAGES, type Route } from "./model/route";
import { SignIn } from "./sign-in";
import { StorePage } from "./store/store-page";
import { HistoryPage } from "./history/history-page";
import { useLoaded, useObservable, useTask } from "./ui/hooks";
import { amend, route } from "./ui/navigation";
import { Notice, Pending } from "./ui/notices";
import { closePanel } from "./ui/panel";
import { switchTheme, theme } from "./ui/theme";

const TITLES = { store: "Store", cluster: "Cluster", timeline: "History", keys: "Keys" };

export function App() {
  const current = useObservable(session);
  // Nothing that one user has loaded stays for the next.
  return current ? <Console key={current.token} user={current.user} /> : <SignIn />;
}

function Console({ user }: { user: string }) {
  const current = useObservable(route);
  const online = useObservable(connected);
  useEffect(() => {
    addEventListener("keydown", onShortcut);
    return () => removeEventListener("keydown", onShortcut);
  }, []);
  useEffect(() => {
    document.title = `${TITLES[current.page]} · Leme`;
  }, [current.page]);
  const Page = !BARE_STORE ? GatewayPage : current.page === "keys" ? KeysPage : StorePage;
  return (
    <>
      <Masthead current={current} user={user} />
      {!online && (
        <p class="banner" role="alert">
          {SERVER} does not answer, so this page may be out of date. Trying again…
        </p>
      )}
      {online && <SourceLag />}
      <main>
        <h1 class="unseen">{TITLES[current.page]}</h1>
        <Guarded route={current}>
          <Page route={current} />
        </Guarded>
      </main>
    </>
  );
}

function SourceLag() {
  const { value: behind } = useLoaded("behind", isBehind, { everyMillis: 3000 });
  if (!behind) return null;
  return (
    <p class="banner" role="alert">
      The store is behind its source, so this page may be out of date.
    </p>
  );
}

function GatewayPage(props: { route: Route }) {
  const { value, error } = useLoaded("discovery", discover, { everyMillis: 30_000 });
  const landing = useLanding();
  if (props.route.page === "store") return <StorePage {...props} />;
  if (props.route.page === "keys") return <NamespaceKeysPage {...props} />;
  if (landing) return <Pending />;
  const Page = props.route.page === "timeline" ? HistoryPage : ClusterPage;
  return value ? <Page {...props} discovery={value} /> : <Pending error={error} />;
}

/** Opens on the keys if the address names no page and there are no pods. True until it is known. */
function useLanding(): boolean {
  const [landing, setLanding] = useState(!location.hash);
  useTask(async (signal) => {
    if (!landing) return;
    const namespace = await namespaceToOpen(signal).catch(() => undefined);
    if (namespace && !location.hash && !signal.aborted) {
      amend({ page: "keys", namespace: namespace === "default" ? "" : namespace });
    }
    setLanding(false);
  }, []);
  return landing;
}

/** An exception while a page is drawn would otherwise freeze the whole console. */
function Guarded(props: { route: Route; children: ComponentChildren }) {
  const [error, reset] = useErrorBoundary((thrown) => reportError(thrown)) as [unknown, () => void];
  useEffect(reset, [props.route]);
  if (!error) return <>{props.children}</>;
  return <Notice title="This page can't be shown">{ApiError.of(error).message}</Notice>;
}

function Masthead({ current, user }: { current: Route; user: string }) {
  const dark = useObservable(theme) === "dark";
  return (
    <header class="masthead">
      <span class="brand">
        <img src="icon.svg" alt="" width={22} height={22} />
        Leme
      </span>
      <nav aria-label="Pages">
        {PAGES.map((page, index) => (
          <a
            href={hashOfPage(page)}
            aria-current={page === current.page && "page"}
            aria-keyshortcuts={String(index + 1)}
          >
            {TITLES[page]}
          </a>
        ))}
      </nav>
      <span class="muted user">{user}</span>
      <button class="quiet" onClick={switchTheme}>
        {dark ? "Light theme" : "Dark theme"}
      </button>
      <button class="quiet" onClick={() => void signOut()}>
        Sign out
      </button>
    </header>
  );
}

/** The kind, the namespace and the prefix go along to another page. */
function hashOfPage(page: Route["page"]): string {
  const { kind, namespace, prefix } = route.value;
  return hashOf({ page, kind, namespace, prefix });
}

function onShortcut(event: KeyboardEvent): void {
  const within = (selector: string) =>
    event.target instanceof Element && event.target.closest(selector);
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  if (within("dialog, select, input:not([type=checkbox], [type=range])")) return;
  const page = PAGES[Number(event.key) - 1];
  if (page) location.hash = hashOfPage(page);
  else if (event.key === "/") document.getElementById("filter")?.focus();
  else if (event.key === "Escape" && route.value.open) closePanel();
  else return;
  event.preventDefault();
}
