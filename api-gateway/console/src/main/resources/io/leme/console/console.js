// Generated from src/main/typescript by "npm run build". Do not edit.

// src/main/typescript/main.tsx
import { h as h29, options as options2, render } from "preact";

// src/main/typescript/model/backend.ts
var BARE_STORE = typeof document !== "undefined" && document.body.dataset.backend === "store";
var SERVER = BARE_STORE ? "The command leme console" : "The gateway";

// src/main/typescript/model/observable.ts
var Observable = class {
  constructor(current) {
    this.current = current;
  }
  current;
  subscribers = /* @__PURE__ */ new Set();
  get value() {
    return this.current;
  }
  set(value) {
    if (value === this.current) return;
    this.current = value;
    for (const subscriber of this.subscribers) subscriber();
  }
  /** Returns the function that unsubscribes. */
  subscribe(subscriber) {
    this.subscribers.add(subscriber);
    return () => this.subscribers.delete(subscriber);
  }
};

// src/main/typescript/api/client.ts
var session = new Observable(void 0);
var signInReason = new Observable("");
var connected = new Observable(true);
var ApiError = class _ApiError extends Error {
  /** The status is 0 if no answer came. */
  constructor(status, message) {
    super(message);
    this.status = status;
  }
  status;
  /** Whether the same request may succeed later. */
  get transient() {
    return [0, 429, 500, 502, 503, 504].includes(this.status);
  }
  static of(thrown) {
    if (thrown instanceof _ApiError) return thrown;
    return new _ApiError(0, thrown instanceof Error ? thrown.message : String(thrown));
  }
};
async function send(path, options3 = {}) {
  const token = options3.token ?? session.value?.token ?? "";
  const headers = new Headers({
    Accept: options3.accept ?? "application/json",
    Authorization: `Bearer ${token}`
  });
  if (options3.body) headers.set("Content-Type", options3.contentType ?? "application/json");
  const timeout = AbortSignal.timeout(((options3.timeoutSeconds ?? 60) + 10) * 1e3);
  let response;
  try {
    response = await fetch(path, {
      method: options3.method,
      body: options3.body,
      signal: options3.signal ? AbortSignal.any([options3.signal, timeout]) : timeout,
      headers,
      // A client certificate of the browser would take precedence over the token.
      credentials: "omit",
      mode: "same-origin",
      redirect: "error",
      cache: "no-store"
    });
  } catch {
    if (!options3.signal?.aborted) connected.set(false);
    throw new ApiError(0, `${SERVER} does not answer.`);
  }
  connected.set(true);
  if (response.ok) return response;
  if (response.status === 401 && token === session.value?.token) {
    signInReason.set("The session has ended.");
    session.set(void 0);
  }
  throw new ApiError(response.status, await messageOf(response));
}
async function messageOf(response) {
  const status = await response.json().catch(() => null);
  return status?.message ?? `${SERVER} answered with status ${response.status}.`;
}
async function json(path, options3 = {}) {
  return await (await send(path, options3)).json();
}
function withQuery(path, query) {
  const pairs = Object.entries(query).flatMap(
    ([name, value]) => value ? [`${name}=${encodeURIComponent(value)}`] : []
  );
  if (pairs.length === 0) return path;
  return path + (path.includes("?") ? "&" : "?") + pairs.join("&");
}
function fieldEquals(field, value) {
  return `${field}=${value.replace(/[\\,=]/g, "\\$&")}`;
}
async function* lines(response) {
  if (!response.body) return;
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const parts = (rest + chunk.value).split("\n");
    rest = parts.pop() ?? "";
    yield* parts.filter(Boolean);
  }
}
function pause(millis, signal) {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      signal.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, signal.aborted ? 0 : millis);
    signal.addEventListener("abort", end);
  });
}
function backoffMillis(failures) {
  return failures <= 1 ? 0 : Math.min(5e3, 125 * 2 ** failures);
}

// src/main/typescript/api/session.ts
var STORAGE_KEY = "leme.session";
var BORROW_MILLIS = 250;
var tabs = new BroadcastChannel(STORAGE_KEY);
var tell = (message) => tabs.postMessage(message);
var borrowing = new AbortController();
function restoreSession() {
  session.subscribe(() => {
    const { value } = session;
    borrowing.abort();
    if (value && (value.issued || !value.borrowed))
      sessionStorage.setItem(STORAGE_KEY, JSON.stringify(value));
    else sessionStorage.removeItem(STORAGE_KEY);
  });
  const stored = sessionStorage.getItem(STORAGE_KEY);
  if (stored) session.set(JSON.parse(stored));
  tabs.addEventListener("message", ({ data }) => {
    if (data.wanted && session.value) tell({ offered: session.value });
    if (data.ended && data.ended === session.value?.token) session.set(void 0);
  });
}
async function borrowSession() {
  const { signal } = borrowing;
  if (signal.aborted) return;
  const take = ({ data }) => {
    if (!data.offered) return;
    signInReason.set("");
    session.set({ ...data.offered, borrowed: true });
  };
  tabs.addEventListener("message", take, { signal });
  tell({ wanted: true });
  await pause(BORROW_MILLIS, signal);
}
function signInWithLink(token) {
  return signIn(token, "This link has been used, or has expired.", async () => {
    const answer = await json("/console/sessions", { method: "POST", token });
    return { token: answer.token, user: answer.user, issued: true };
  });
}
function signInWithToken(token) {
  return signIn(token, "The gateway does not accept this token.", async () => {
    const review = await json(
      "/apis/authentication.k8s.io/v1/selfsubjectreviews",
      {
        method: "POST",
        token,
        body: JSON.stringify({ apiVersion: "authentication.k8s.io/v1", kind: "SelfSubjectReview" })
      }
    );
    return { token, user: review.status.userInfo.username, issued: false };
  });
}
async function signIn(token, refusal, ask) {
  try {
    if (!/^[!-~]+$/.test(token)) throw new ApiError(401, refusal);
    session.set(await ask());
    signInReason.set("");
  } catch (thrown) {
    const error = ApiError.of(thrown);
    signInReason.set(error.status === 401 ? refusal : error.message);
  }
}
async function signOut() {
  const ended = session.value;
  signInReason.set("");
  session.set(void 0);
  tell({ ended: ended?.token });
  if (!ended?.issued) return;
  try {
    await send("/console/sessions", { method: "DELETE", token: ended.token });
  } catch (thrown) {
    if (ApiError.of(thrown).status === 401) return;
    signInReason.set("This tab has forgotten the session, but the server could not end it.");
  }
}

// src/main/typescript/app.tsx
import { Fragment as Fragment18, h as h28 } from "preact";
import { useEffect as useEffect4, useErrorBoundary, useState as useState12 } from "preact/hooks";

// src/main/typescript/api/kinds.ts
var HISTORY_GROUP = "history.leme.io";
var HISTORY_API = `/apis/${HISTORY_GROUP}/v1alpha1`;
async function discover(signal) {
  const accept2 = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
  const lists = await Promise.all(
    ["/api", "/apis"].map((path) => json(path, { accept: accept2, signal }))
  );
  const kinds = /* @__PURE__ */ new Map();
  for (const { metadata, versions } of lists.flatMap((list) => list.items)) {
    const group = metadata.name ?? "";
    for (const { version, resources = [] } of versions) {
      for (const { resource, responseKind, scope, verbs = [], shortNames = [] } of resources) {
        const id = kindId({ group, resource });
        if (kinds.has(id) || !verbs.includes("list")) continue;
        const name = responseKind?.kind ?? resource;
        const [namespaced, watchable] = [scope === "Namespaced", verbs.includes("watch")];
        kinds.set(id, { id, group, version, resource, name, shortNames, namespaced, watchable });
      }
    }
  }
  return {
    kinds: [...kinds.values()].filter((kind) => kind.group !== HISTORY_GROUP),
    hasHistory: kinds.has(`changes.${HISTORY_GROUP}`)
  };
}
function listNamespaces(limit, signal) {
  return json(
    `/api/v1/namespaces?limit=${limit}`,
    { accept: acceptAs("PartialObjectMetadataList"), signal }
  );
}
function kindId({ group, resource }) {
  return group ? `${resource}.${group}` : resource;
}
function kindOfOwner(kinds, owner) {
  const group = owner.apiVersion.includes("/") ? owner.apiVersion.split("/")[0] : "";
  return kinds.find((kind) => kind.group === group && kind.name === owner.kind);
}
function objectKey({ namespace, name }) {
  return namespace ? `${namespace}/${name}` : name;
}
function parseObjectKey(key) {
  const slash = key.indexOf("/");
  return { namespace: key.slice(0, Math.max(slash, 0)), name: key.slice(slash + 1) };
}
function pathOf(kind, { namespace, name, moment }) {
  const segments = [
    ...kind.group ? ["apis", kind.group] : ["api"],
    kind.version,
    ...kind.namespaced && namespace ? ["namespaces", namespace] : [],
    kind.resource,
    ...name ? [name] : []
  ];
  const past = moment ? `${HISTORY_API}/moments/${encodeURIComponent(moment)}/objects` : "";
  return `${past}/${segments.map(encodeURIComponent).join("/")}`;
}
function acceptAs(kind) {
  return `application/json;as=${kind};g=meta.k8s.io;v=v1`;
}
function selectorText({ matchLabels = {}, matchExpressions = [] }) {
  const expressions = matchExpressions.map(({ key, operator, values = [] }) => {
    if (operator === "Exists") return key;
    return operator === "DoesNotExist" ? `!${key}` : `${key} ${operator.toLowerCase()} (${values.join()})`;
  });
  return [...Object.entries(matchLabels).map((label) => label.join("=")), ...expressions].join();
}

// src/main/typescript/api/rights.ts
var MAX_LISTED_NAMESPACES = 20;
async function findListable(kinds, chosen, signal) {
  const namespaces = chosen ? [chosen] : await likelyNamespaces(signal);
  const rules = await Promise.all(namespaces.map((each) => rulesIn(each, signal)));
  for (const kind of kinds) {
    const namespace = namespaces.find((_, i) => rules[i]?.some((rule) => allowsList(rule, kind)));
    if (namespace) return { kind, namespace };
  }
  return null;
}
async function likelyNamespaces(signal) {
  const list = await listNamespaces(MAX_LISTED_NAMESPACES, signal).catch(() => void 0);
  return [
    // `leme console` puts the namespace of the kubeconfig's context into its link.
    new URLSearchParams(location.search).get("namespace") ?? "",
    /^system:serviceaccount:([^:]+):/.exec(session.value?.user ?? "")?.[1] ?? "",
    "default",
    ...(list?.items ?? []).map(({ metadata }) => metadata.name)
  ].filter(Boolean);
}
async function rulesIn(namespace, signal) {
  const apiVersion = "authorization.k8s.io/v1";
  const body = JSON.stringify({ apiVersion, kind: "SelfSubjectRulesReview", spec: { namespace } });
  const { status } = await json(
    `/apis/${apiVersion}/selfsubjectrulesreviews`,
    { method: "POST", body, signal }
  );
  return status.resourceRules;
}
function allowsList({ verbs, apiGroups, resources, resourceNames }, kind) {
  const has = (name, names = []) => names.includes(name) || names.includes("*");
  const matches = has("list", verbs) && has(kind.group, apiGroups) && has(kind.resource, resources);
  return matches && !resourceNames?.length;
}

// src/main/typescript/api/namespace-keys.ts
var PAGE_KEYS = 100;
var MAX_SHOWN_BYTES = 64 << 10;
var KEYS = { group: "kv.leme.io", resource: "keys" };
async function listKeys({ namespace, prefix, from }, signal) {
  const query = { prefix, limit: String(PAGE_KEYS), continue: from };
  const path = withQuery(`/kv/${encodeURIComponent(namespace)}/`, query);
  const page = await json(path, { signal });
  return { items: page.items.map(rowOf), next: page.continue };
}
function rowOf(item) {
  const bytes = item.valueBase64 ? Uint8Array.from(atob(item.valueBase64), (byte) => byte.charCodeAt(0)) : new TextEncoder().encode(item.value);
  const shown = Array.from(bytes.subarray(0, MAX_SHOWN_BYTES), (byte) => String.fromCharCode(byte));
  return {
    key: item.key ?? atob(item.keyBase64 ?? "").replace(
      /[^ -~]|\\/g,
      (byte) => `\\x${byte.charCodeAt(0).toString(16).padStart(2, "0")}`
    ),
    revision: String(item.modRevision),
    version: item.version,
    lease: item.lease,
    value: { size: bytes.length, base64: btoa(shown.join("")) },
    text: item.value
  };
}
async function namespaceToOpen(signal) {
  const hasPods = (scope) => json(`/api/v1${scope}/pods?limit=1`, { signal }).then(
    ({ items }) => items.length > 0,
    () => void 0
  );
  const anywhere = await hasPods("");
  if (anywhere) return void 0;
  const namespace = (await findListable([KEYS], "", signal))?.namespace;
  if (namespace === void 0 || anywhere === false) return namespace;
  return await hasPods(`/namespaces/${encodeURIComponent(namespace)}`) ? void 0 : namespace;
}

// src/main/typescript/api/stores.ts
function isFollower(store) {
  return store.follow !== void 0 && store.follow.phase !== "PROMOTED";
}
async function listStores(signal, recent = false) {
  const path = `${HISTORY_API}/stores${recent ? "?recent=true" : ""}`;
  return (await json(path, { signal })).items;
}
async function isBehind(signal) {
  if (BARE_STORE) return (await listStores(signal)).some((store) => store.follow?.warning);
  const response = await send("/api", { signal });
  await response.text();
  return response.headers.get("Warning")?.includes("behind its source") ?? false;
}
function getTop(store, sort, signal) {
  const path = `${HISTORY_API}/stores/${encodeURIComponent(store)}/top?limit=8&sort=${sort}`;
  return json(path, { signal });
}

// src/main/typescript/cluster/cluster-page.tsx
import { Fragment as Fragment7, h as h13 } from "preact";

// src/main/typescript/ui/controls.tsx
import { h as h2 } from "preact";

// src/main/typescript/model/route.ts
var PAGES = BARE_STORE ? ["store", "keys"] : ["store", "cluster", "timeline", "keys"];
var HOME = BARE_STORE ? "store" : "cluster";
var EMPTY = {
  /** The `id` of a kind. */
  kind: "",
  namespace: "",
  /** Narrows the history page to the objects of one name. */
  name: "",
  filter: "",
  /** The name of a column; after a minus if the order is descending. */
  sort: "",
  wide: "",
  /** The view of the history page or the keys page. */
  view: "",
  /** The moment of the history page; empty for now. */
  at: "",
  /** The moment that `at` is compared with; empty for the oldest. */
  from: "",
  /** Whether the history page shows heartbeats and events. */
  noise: "",
  /** The key of the row whose panel is open. */
  open: "",
  tab: "",
  store: "",
  /** Of the keys page, where `from` begins a page of rows, and `at` one of versions. */
  prefix: ""
};
var FIELDS = Object.keys(EMPTY);
function parseRoute(hash) {
  const [, path, search] = /^#\/([^?]*)(.*)$/.exec(hash) ?? [];
  const route2 = { ...EMPTY, page: PAGES.find((page) => page === path) ?? HOME };
  const query = new URLSearchParams(search);
  for (const field of FIELDS) route2[field] = query.get(field) ?? "";
  return route2;
}
function hashOf(route2) {
  const query = new URLSearchParams();
  for (const field of FIELDS) {
    const value = route2[field];
    if (value) query.set(field, value);
  }
  return `#/${route2.page}${query.size > 0 ? "?" : ""}${query.toString()}`;
}

// src/main/typescript/ui/grid.tsx
import { h } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
var ROW_PIXELS = 32;
var SPARE_ROWS = 6;
function focusGrid() {
  document.querySelector("[role=grid]")?.focus();
}
function Grid(props) {
  const { columns, rows, open, onOpen } = props;
  const { scroller, first, count, measure, reveal } = useViewport(rows, props.query);
  const [cursorKey, setCursorKey] = useState("");
  const cursor = useMemo(() => Math.max(0, indexOf(rows, cursorKey)), [rows, cursorKey]);
  const opened = useMemo(() => indexOf(rows, open), [rows, open]);
  useLayoutEffect(() => {
    if (opened < 0) return;
    setCursorKey(open);
    reveal(opened, SPARE_ROWS);
  }, [open, opened < 0]);
  function onKeyDown(event) {
    const element = scroller.current;
    if (!element || event.target !== element || event.altKey || event.metaKey) return;
    const page = Math.max(1, Math.floor(element.clientHeight / ROW_PIXELS) - 2);
    const steps = {
      ArrowDown: 1,
      ArrowUp: -1,
      PageDown: page,
      PageUp: -page,
      End: rows.length,
      Home: -rows.length,
      Enter: 0
    };
    const step = steps[event.key];
    const index = Math.max(0, Math.min(rows.length - 1, cursor + (step ?? 0)));
    const row = rows[index];
    if (step === void 0 || !row) return;
    event.preventDefault();
    setCursorKey(row.key);
    reveal(index);
    if (event.key === "Enter") onOpen(row);
  }
  const start = Math.max(0, first - SPARE_ROWS);
  const drawn = rows.slice(start, first + count + SPARE_ROWS);
  return /* @__PURE__ */ h("div", { class: "grid-frame" }, /* @__PURE__ */ h(
    "div",
    {
      class: "grid",
      role: "grid",
      tabIndex: 0,
      ref: scroller,
      "aria-label": props.label,
      "aria-rowcount": rows.length + 1,
      "aria-activedescendant": drawn[cursor - start] && `row-${cursor}`,
      style: { "--columns": columns.map(({ width }) => width).join(" ") },
      onScroll: measure,
      onKeyDown
    },
    /* @__PURE__ */ h(Header, { columns }),
    /* @__PURE__ */ h(
      "div",
      {
        role: "rowgroup",
        style: { height: `${rows.length * ROW_PIXELS}px`, paddingTop: `${start * ROW_PIXELS}px` }
      },
      drawn.map((row, offset) => /* @__PURE__ */ h(
        "div",
        {
          role: "row",
          key: row.key,
          id: `row-${start + offset}`,
          class: start + offset === cursor ? "cursor" : void 0,
          "aria-rowindex": start + offset + 2,
          "aria-selected": row.key === open,
          onClick: () => {
            setCursorKey(row.key);
            onOpen(row);
          }
        },
        columns.map(({ cell }) => /* @__PURE__ */ h("div", { role: "gridcell" }, cell(row)))
      ))
    )
  ), rows.length === 0 && props.children);
}
function Header({ columns }) {
  return /* @__PURE__ */ h("div", { role: "row", class: "header", "aria-rowindex": 1 }, columns.map(({ title, sorted, onSort }) => /* @__PURE__ */ h("div", { role: "columnheader", "aria-sort": sorted }, onSort ? /* @__PURE__ */ h("button", { onClick: onSort }, title) : title)));
}
function useViewport(rows, query) {
  const scroller = useRef(null);
  const [first, setFirst] = useState(0);
  const [count, setCount] = useState(0);
  const before = useRef({ rows, query });
  function measure() {
    if (!scroller.current) return;
    setFirst(Math.floor(scroller.current.scrollTop / ROW_PIXELS));
    setCount(Math.ceil(scroller.current.clientHeight / ROW_PIXELS));
  }
  function reveal(index, margin = 0) {
    const element = scroller.current;
    if (!element) return;
    const [highest, lowest] = [index * ROW_PIXELS, (index + 2) * ROW_PIXELS - element.clientHeight];
    if (element.scrollTop > highest) element.scrollTop = highest - margin * ROW_PIXELS;
    else if (element.scrollTop < lowest) element.scrollTop = lowest + margin * ROW_PIXELS;
    measure();
  }
  useLayoutEffect(() => {
    const observer = new ResizeObserver(measure);
    if (scroller.current) observer.observe(scroller.current);
    measure();
    return () => observer.disconnect();
  }, []);
  useLayoutEffect(() => {
    const anchor = first > 0 ? before.current.rows[first] : void 0;
    const replaced = before.current.query !== query;
    before.current = { rows, query };
    if (!scroller.current || !anchor) return;
    const index = replaced ? -1 : indexOf(rows, anchor.key);
    if (replaced) scroller.current.scrollTop = 0;
    else if (index >= 0 && index !== first)
      scroller.current.scrollTop += (index - first) * ROW_PIXELS;
    measure();
  }, [rows, query]);
  return { scroller, first, count, measure, reveal };
}
function indexOf(rows, key) {
  return key ? rows.findIndex((row) => row.key === key) : -1;
}

// src/main/typescript/ui/hooks.ts
import { useEffect, useLayoutEffect as useLayoutEffect2, useRef as useRef2, useState as useState2 } from "preact/hooks";
function useObservable(observable) {
  const [, setRendered] = useState2({});
  const { value } = observable;
  useLayoutEffect2(() => {
    if (observable.value !== value) setRendered({});
    return observable.subscribe(() => setRendered({}));
  }, [observable]);
  return value;
}
function useTask(task, inputs) {
  useLayoutEffect2(() => {
    const controller = new AbortController();
    void task(controller.signal);
    return () => controller.abort();
  }, inputs);
}
function useLoaded(key, load, { version, everyMillis } = {}) {
  const [state, setState] = useState2({ key });
  const latest = useRef2(load);
  latest.current = load;
  useTask(
    async (signal) => {
      const wanted = () => !signal.aborted;
      for (let failures = 0; wanted(); ) {
        try {
          const value = await latest.current(signal);
          if (wanted()) setState({ key, value });
          failures = 0;
        } catch (thrown) {
          if (!wanted()) return;
          const error = ApiError.of(thrown);
          setState((old) => ({ ...error.transient && old.key === key && old, key, error }));
          if (!error.transient) return;
          failures++;
        }
        const millis = failures > 0 ? backoffMillis(failures) : everyMillis;
        if (millis === void 0) return;
        do
          await pause(Math.max(millis, 250), signal);
        while (document.hidden && wanted());
      }
    },
    [key, version]
  );
  return state.key === key ? state : {};
}
function useNow() {
  const [now, setNow] = useState2(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1e3);
    return () => clearInterval(timer);
  }, []);
  return now;
}

// src/main/typescript/ui/navigation.ts
var AMEND_MILLIS = 200;
var route = new Observable(parseRoute(""));
var amending;
function readAddress() {
  clearTimeout(amending);
  route.set(parseRoute(location.hash));
}
function navigate(fields) {
  writeAddress();
  route.set({ ...route.value, ...fields });
  if (hashOf(route.value) !== location.hash) history.pushState(null, "", hashOf(route.value));
}
function amend(fields) {
  route.set({ ...route.value, ...fields });
  clearTimeout(amending);
  const { hash } = location;
  amending = setTimeout(() => location.hash === hash && writeAddress(), AMEND_MILLIS);
}
function writeAddress() {
  clearTimeout(amending);
  history.replaceState(null, "", hashOf(route.value));
}

// src/main/typescript/ui/controls.tsx
function Tabs(props) {
  const { route: route2, field, names } = props;
  const current = names.find((name) => name.toLowerCase() === route2[field]) ?? names[0];
  const others = field === "view" ? { open: "", tab: "", filter: "", sort: "" } : {};
  return /* @__PURE__ */ h2("nav", { class: "tabs", "aria-label": props.label }, names.map((name) => /* @__PURE__ */ h2(
    "a",
    {
      href: hashOf({ ...route2, ...others, [field]: name.toLowerCase() }),
      "aria-current": name === current
    },
    name
  )));
}
function NamespaceSelect(props) {
  const { value, disabled, single } = props;
  const { value: list, error } = useLoaded("namespaces", (signal) => listNamespaces(500, signal), {
    everyMillis: 1e4
  });
  const names = /* @__PURE__ */ new Set([...(list?.items ?? []).map(({ metadata }) => metadata.name), value]);
  const choose = (namespace) => navigate({ namespace, open: "", tab: "", ...single && { from: "" } });
  return /* @__PURE__ */ h2("label", null, "Namespace", list?.metadata.continue || error?.transient === false ? /* @__PURE__ */ h2(
    "input",
    {
      key: value,
      defaultValue: value,
      placeholder: single ? "default" : "All namespaces",
      disabled,
      onChange: (event) => choose(event.currentTarget.value.trim())
    }
  ) : /* @__PURE__ */ h2(
    "select",
    {
      value: disabled ? "" : value,
      disabled,
      onChange: (event) => choose(event.currentTarget.value)
    },
    !single && /* @__PURE__ */ h2("option", { value: "" }, "All namespaces"),
    [...names].filter(Boolean).map((name) => /* @__PURE__ */ h2("option", { key: name, value: name }, name))
  ));
}
function FilterInput({ value, example }) {
  return /* @__PURE__ */ h2(
    "input",
    {
      id: "filter",
      type: "search",
      "aria-label": "Filter",
      placeholder: `Filter, as in: ${example}`,
      autocomplete: "off",
      spellcheck: false,
      value,
      onInput: (event) => amend({ filter: event.currentTarget.value }),
      onKeyDown: (event) => {
        if (event.key !== "Enter" && event.key !== "ArrowDown") return;
        event.preventDefault();
        focusGrid();
      }
    }
  );
}
function Toggle(props) {
  return /* @__PURE__ */ h2("label", null, /* @__PURE__ */ h2(
    "input",
    {
      type: "checkbox",
      checked: props.route[props.field] !== "",
      onChange: (event) => amend({ [props.field]: event.currentTarget.checked ? "1" : "" })
    }
  ), props.label);
}

// src/main/typescript/ui/kind-select.tsx
import { h as h3 } from "preact";
import { useLayoutEffect as useLayoutEffect3, useState as useState3 } from "preact/hooks";

// src/main/typescript/model/time.ts
var UNIT_SECONDS = { y: 365 * 86400, d: 86400, h: 3600, m: 60, s: 1 };
function parseDuration(text) {
  if (!/^(\d+[ydhms])+$/.test(text)) return void 0;
  let seconds = 0;
  for (const [, count, unit = ""] of text.matchAll(/(\d+)(.)/g)) {
    seconds += Number(count) * (UNIT_SECONDS[unit] ?? 0);
  }
  return seconds;
}
function formatAge(millis) {
  const seconds = Math.max(0, Math.floor(millis / 1e3));
  const [unit, size] = Object.entries(UNIT_SECONDS).find(([, s]) => seconds >= 2 * s) ?? ["s", 1];
  return `${Math.floor(seconds / size)}${unit}`;
}
function formatTime(time, now = /* @__PURE__ */ new Date()) {
  const at = new Date(time);
  const clock = [at.getHours(), at.getMinutes(), at.getSeconds()].map(twoDigits).join(":");
  return dateOf(at) === dateOf(now) ? clock : `${dateOf(at)} ${clock}`;
}
function dateOf(time) {
  return [time.getFullYear(), time.getMonth() + 1, time.getDate()].map(twoDigits).join("-");
}
function twoDigits(value) {
  return String(value).padStart(2, "0");
}
function parseMoment(typed, now = /* @__PURE__ */ new Date()) {
  const text = typed.trim();
  if (/^(now|oldest|\d+)$/.test(text)) return text;
  const ago = parseDuration(text.replace(/ ago$/, ""));
  let time;
  if (ago !== void 0) {
    time = new Date(now.getTime() - ago * 1e3);
  } else if (/^\d?\d:\d\d(:\d\d)?$/.test(text)) {
    time = /* @__PURE__ */ new Date(`${dateOf(now)}T${text.replace(/^\d:/, "0$&")}`);
    if (time > now) time.setDate(time.getDate() - 1);
  } else if (/^\d{4}-\d\d-\d\d[ T]\d\d:\d\d/.test(text)) {
    time = new Date(text.replace(" ", "T"));
  } else {
    return void 0;
  }
  return Number.isNaN(time.getTime()) ? void 0 : time.toISOString();
}

// src/main/typescript/model/rows.ts
function filtered(items, filter) {
  const words = filter.toLowerCase().split(/\s+/);
  const wanted = words.filter((word) => word && !word.startsWith("!"));
  const unwanted = words.filter((word) => /^!./.test(word)).map((word) => word.slice(1));
  if (wanted.length + unwanted.length === 0) return items;
  return items.filter(
    ({ text }) => wanted.every((word) => text.includes(word)) && !unwanted.some((word) => text.includes(word))
  );
}
function sortKey(cell) {
  const text = String(parseDuration(cell) ?? cell);
  return text.toLowerCase().replace(/\d+/g, (digits) => digits.padStart(13, "0"));
}
var RowOrder = class {
  constructor(keyOf, descending) {
    this.keyOf = keyOf;
    this.descending = descending;
  }
  keyOf;
  descending;
  entries = [];
  newestSerial = -1;
  sorted(rows) {
    const known = this.newestSerial;
    const entries = this.entries.filter(({ row }) => rows.get(row.key) === row);
    for (const row of rows.values()) {
      if (row.serial <= known) continue;
      entries.push({ row, key: this.keyOf(row) });
      this.newestSerial = Math.max(this.newestSerial, row.serial);
    }
    const sign = this.descending ? -1 : 1;
    entries.sort((a, b) => sign * (compare(a.key, b.key) || compare(a.row.key, b.row.key)));
    this.entries = entries;
    return entries.map(({ row }) => row);
  }
};
function compare(a, b) {
  return a === b ? 0 : a < b ? -1 : 1;
}

// src/main/typescript/ui/kind-select.tsx
var ALL = { id: "", name: "All kinds", group: "", resource: "", shortNames: [] };
function KindSelect(props) {
  const [typed, setTyped] = useState3();
  const [cursor, setCursor] = useState3(0);
  const all = props.optional ? [ALL, ...props.kinds] : props.kinds;
  const chosen = all.find(({ id }) => id === props.value)?.name ?? props.value;
  const open = typed !== void 0;
  const matches = open ? matching(all, typed) : [];
  useLayoutEffect3(() => {
    document.getElementById(`kind-${cursor}`)?.scrollIntoView({ block: "nearest" });
  }, [cursor, typed]);
  function search(text) {
    setTyped(text);
    setCursor(0);
  }
  function choose({ id }) {
    setTyped(void 0);
    navigate({ kind: id, name: "", sort: "", open: "", tab: "" });
  }
  function onKeyDown(event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step && !open) search("");
    else if (step) setCursor(Math.max(0, Math.min(matches.length - 1, cursor + step)));
    else if (event.key === "Enter" && matches[cursor]) choose(matches[cursor]);
    else if (event.key === "Escape") setTyped(void 0);
    else return;
    event.preventDefault();
  }
  return /* @__PURE__ */ h3("div", { class: "kinds" }, /* @__PURE__ */ h3("label", null, "Kind", /* @__PURE__ */ h3(
    "input",
    {
      role: "combobox",
      "aria-controls": "kinds",
      "aria-expanded": open,
      "aria-autocomplete": "list",
      "aria-activedescendant": matches[cursor] && `kind-${cursor}`,
      autocomplete: "off",
      spellcheck: false,
      placeholder: `Search ${props.kinds.length} kinds`,
      value: typed ?? chosen,
      onClick: () => search(typed ?? ""),
      onBeforeInput: (event) => {
        if (!open) event.currentTarget.select();
      },
      onInput: (event) => search(event.currentTarget.value),
      onBlur: () => setTyped(void 0),
      onKeyDown
    }
  )), open && // A click must leave the focus in the field, or the list would close before it.
  /* @__PURE__ */ h3("ul", { id: "kinds", role: "listbox", tabIndex: -1, onMouseDown: (event) => event.preventDefault() }, matches.map((kind, index) => /* @__PURE__ */ h3(
    "li",
    {
      id: `kind-${index}`,
      role: "option",
      "aria-selected": index === cursor,
      onClick: () => choose(kind)
    },
    kind.name,
    " ",
    /* @__PURE__ */ h3("span", { class: "muted" }, kind.group)
  )), matches.length === 0 && /* @__PURE__ */ h3("li", { class: "muted" }, "No kind matches")));
}
function matching(kinds, typed) {
  const word = typed.trim().toLowerCase();
  const ranked = kinds.map((kind) => {
    const names = [kind.name.toLowerCase(), kind.resource, kind.id, ...kind.shortNames];
    const rank = names.includes(word) ? 0 : names.some((name) => name.startsWith(word)) ? 1 : 2;
    return { ...kind, rank, text: names.join(" ") };
  });
  return filtered(ranked, typed).sort((a, b) => a.rank - b.rank);
}

// src/main/typescript/cluster/object-table.tsx
import { Fragment as Fragment6, h as h12 } from "preact";
import { useMemo as useMemo2 } from "preact/hooks";

// src/main/typescript/api/live-table.ts
var FIRST_PAGE_ROWS = 500;
var PAGE_ROWS = 5e3;
var WATCH_SECONDS = 120;
var PUBLISH_MILLIS = 200;
var accept = acceptAs("Table");
var LiveTable = class {
  constructor(path, watched) {
    this.path = path;
    this.watched = watched;
  }
  path;
  watched;
  state = new Observable({ phase: "loading", columns: [], rows: /* @__PURE__ */ new Map() });
  rows = /* @__PURE__ */ new Map();
  columns = [];
  phase = "loading";
  serial = 0;
  failures = 0;
  /** Where a watch resumes; undefined while a list is needed. */
  resourceVersion;
  timer;
  /** Ends when the signal aborts, or when there is no more to learn. */
  async run(signal) {
    while (!signal.aborted && this.phase !== "fixed" && this.phase !== "failed") {
      try {
        this.resourceVersion ??= await this.list(signal);
        if (this.watched) await this.watch(signal);
        else this.enter("fixed");
      } catch (thrown) {
        this.recover(ApiError.of(thrown));
      }
      await pause(backoffMillis(++this.failures), signal);
    }
    clearTimeout(this.timer);
  }
  recover(error) {
    const listed = this.resourceVersion !== void 0;
    if (error.status === 410 && this.watched) {
      this.resourceVersion = void 0;
      this.enter("loading");
    } else if (error.transient) {
      if (error.status === 504) this.resourceVersion = void 0;
      this.enter("reconnecting", error);
    } else if (listed && error.status === 403) {
      this.enter("fixed", error);
    } else {
      this.rows = /* @__PURE__ */ new Map();
      this.enter("failed", error);
    }
  }
  /** The first list shows page by page. A later one replaces the rows when it is complete. */
  async list(signal) {
    const rows = /* @__PURE__ */ new Map();
    if (this.rows.size === 0) this.rows = rows;
    let page = await this.page(FIRST_PAGE_ROWS, "", signal);
    const resourceVersion = page.metadata.resourceVersion ?? "";
    this.columns = [{ name: "Namespace", priority: 0 }, ...page.columnDefinitions ?? []].map(
      ({ name, priority }) => ({ name, wide: priority > 0, length: 0 })
    );
    for (; ; ) {
      const token = page.metadata.continue;
      const next = token ? this.page(PAGE_ROWS, token, signal) : void 0;
      for (const row of page.rows ?? []) this.put(rows, row);
      if (!next) break;
      this.enter("loading");
      page = await next;
    }
    this.rows = rows;
    this.enter("loading");
    return resourceVersion;
  }
  page(limit, token, signal) {
    const query = { limit: String(limit), continue: token };
    return json(withQuery(this.path, query), { accept, signal });
  }
  async watch(signal) {
    const path = withQuery(this.path, {
      watch: "true",
      allowWatchBookmarks: "true",
      timeoutSeconds: String(WATCH_SECONDS),
      resourceVersion: this.resourceVersion
    });
    const response = await send(path, { accept, signal, timeoutSeconds: WATCH_SECONDS });
    this.enter("live");
    for await (const line of lines(response)) this.apply(JSON.parse(line));
  }
  apply(event) {
    if (event.type === "ERROR") throw new ApiError(event.object.code, event.object.message);
    this.failures = 0;
    this.resourceVersion = event.object.metadata.resourceVersion ?? this.resourceVersion;
    if (event.type === "BOOKMARK") return;
    for (const row of event.object.rows ?? []) {
      if (event.type === "DELETED") this.rows.delete(objectKey(row.object.metadata));
      else this.put(this.rows, row);
    }
    this.timer ??= setTimeout(() => this.enter(this.phase), PUBLISH_MILLIS);
  }
  put(rows, { cells: values, object: { metadata } }) {
    const cells = [metadata.namespace ?? "", ...values.map(cellText)];
    this.columns.forEach((column, index) => {
      column.length = Math.max(column.length, cells[index]?.length ?? 0);
    });
    const labels = Object.entries(metadata.labels ?? {}).map((label) => label.join("="));
    const key = objectKey(metadata);
    rows.set(key, {
      key,
      serial: this.serial++,
      resourceVersion: metadata.resourceVersion ?? "",
      createdMillis: Date.parse(metadata.creationTimestamp ?? ""),
      cells,
      text: [...cells, ...labels].join(" ").toLowerCase()
    });
  }
  enter(phase, error) {
    clearTimeout(this.timer);
    this.timer = void 0;
    this.phase = phase;
    this.state.set({ phase, error, columns: this.columns, rows: this.rows });
  }
};
function cellText(cell) {
  if (cell === null) return "";
  return typeof cell === "string" ? cell : JSON.stringify(cell);
}

// src/main/typescript/model/units.ts
function formatCount(count) {
  return count.toLocaleString("en-US");
}
function countOf(count, singular) {
  return `${formatCount(count)} ${singular}${count === 1 ? "" : "s"}`;
}
function short(value) {
  return formatCount(value >= 100 ? Math.round(value) : Number(value.toPrecision(3)));
}
function formatRate(perSecond) {
  if (perSecond >= 1e4) return `${short(perSecond / 1e3)}k`;
  return short(Math.round(perSecond * 100) / 100);
}
function formatBytes(bytes) {
  const units = ["B", "KiB", "MiB", "GiB", "TiB"];
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(bytes, 1)) / 10));
  return `${short(Math.round(bytes) / 1024 ** power)} ${units[power] ?? ""}`;
}
function formatSeconds(seconds) {
  return seconds >= 1 ? `${short(seconds)} s` : `${short(seconds * 1e3)} ms`;
}

// src/main/typescript/ui/footer.tsx
import { h as h4 } from "preact";
var KEYS2 = [
  ["/", "filter"],
  ["\u2191 \u2193", "move"],
  ["Enter", "open"],
  ["Esc", "close"],
  [PAGES.map((_, index) => index + 1).join(" "), "pages"]
];
function Footer({ children }) {
  return /* @__PURE__ */ h4("footer", null, children, /* @__PURE__ */ h4("span", { class: "keys" }, KEYS2.map(([key, action]) => /* @__PURE__ */ h4("span", null, /* @__PURE__ */ h4("kbd", null, key), " ", action))));
}

// src/main/typescript/ui/notices.tsx
import { h as h5 } from "preact";
function Notice({ title, children }) {
  return /* @__PURE__ */ h5("div", { class: "notice", role: "status" }, /* @__PURE__ */ h5("strong", null, title), children && /* @__PURE__ */ h5("p", null, children));
}
var TITLES = {
  0: "No connection",
  403: "You may not see this",
  404: "Not found",
  410: "The history does not reach that far",
  501: "This store does not offer that"
};
function Pending({ error }) {
  if (!error) {
    return /* @__PURE__ */ h5("div", { class: "notice loading", role: "status" }, "Loading\u2026");
  }
  return /* @__PURE__ */ h5(Notice, { title: TITLES[error.status] ?? "The request failed" }, error.message, error.transient && " Trying again\u2026");
}
function Status({ tone, children }) {
  return /* @__PURE__ */ h5("span", { class: `status ${tone}` }, children);
}
function toneOf(column, text) {
  if (column === "Type") return text === "Warning" ? "warn" : void 0;
  if (column !== "Status" || !text) return void 0;
  if (/Err|Fail|BackOff|Invalid|NotReady|OOM|Evicted|Lost/.test(text)) return "bad";
  if (/^(Running|Ready|Active|Bound|Available)$/.test(text)) return "good";
  return /Pending|Creating|Init|Terminating|Unknown|Disabled/.test(text) ? "warn" : "idle";
}

// src/main/typescript/cluster/object-panel.tsx
import { Fragment as Fragment5, h as h10 } from "preact";
import { useState as useState4 } from "preact/hooks";

// src/main/typescript/api/history.ts
function getMoment(name, signal) {
  const path = `${HISTORY_API}/moments/${encodeURIComponent(name)}`;
  return json(path, { signal });
}
function changePath(name) {
  return `${HISTORY_API}/changes/${encodeURIComponent(name)}`;
}
function changeSelector({ kind, namespace, name }, noise) {
  return [
    kind && fieldEquals("object.group", kind.group),
    kind && fieldEquals("object.resource", kind.resource),
    namespace && kind?.namespaced !== false && fieldEquals("object.namespace", namespace),
    name && fieldEquals("object.name", name),
    !noise && "heartbeat=false",
    !noise && !kind && "object.resource!=events"
  ].filter(Boolean).join(",");
}
function listChanges(terms, limit, token, signal) {
  const fieldSelector = terms.filter(Boolean).join(",");
  const query = { fieldSelector, limit: String(limit), continue: token };
  return json(withQuery(`${HISTORY_API}/changes`, query), { signal });
}
async function compare2(from, to, { kind, namespace, name }, signal) {
  const spec = {
    from,
    to,
    group: kind?.group,
    resource: kind?.resource,
    namespace: kind?.namespaced !== false && namespace || void 0,
    name: name || void 0
  };
  const body = JSON.stringify({ apiVersion: "history.leme.io/v1alpha1", kind: "Comparison", spec });
  const path = `${HISTORY_API}/comparisons`;
  return (await json(path, { method: "POST", body, signal })).status;
}

// src/main/typescript/model/yaml.ts
function withoutManagedFields(yaml) {
  return yaml.replace(
    /^metadata:\n(?:(?: .*)?\n)*/m,
    (metadata) => metadata.replace(/^ {2}managedFields:\n(?: {2}[- ] .*\n)*/m, "")
  );
}

// src/main/typescript/history/change-parts.tsx
import { Fragment, h as h6 } from "preact";

// src/main/typescript/model/printable.ts
var UNPRINTABLE = /(?![\t\n])[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/gu;
function printable(text) {
  return text.replace(
    UNPRINTABLE,
    (character) => character.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`)
  );
}

// src/main/typescript/model/changes.ts
function userOf({ author }) {
  return author?.user ?? author?.storeUser ?? "";
}
function changeRow(change) {
  const text = `${searchText(change)} ${userOf(change)}`.toLowerCase();
  return { key: change.metadata.name, change, text };
}
function searchText({ type, object, differences = [] }) {
  const words = differences.flatMap(({ path, before, after }) => [path, before, after]).filter((value) => value !== void 0).map(valueText);
  return printable([type, object.kind, objectKey(object), ...words].join(" ")).toLowerCase();
}
function foldHeartbeats(rows, unfolded) {
  const result = [];
  let run = [];
  const endRun = () => {
    const [newest, oldest] = [run[0], run.at(-1)];
    if (newest && oldest && run.length > 1 && !run.some(({ key }) => unfolded.has(key))) {
      result.push({ ...newest, key: oldest.key, folded: run.length });
    } else {
      result.push(...run);
    }
    run = [];
  };
  for (const row of rows) {
    if (row.change.heartbeat) {
      run.push(row);
    } else {
      endRun();
      result.push(row);
    }
  }
  endRun();
  return result;
}
function summary({ differences = [], omitted = 0, unreadable }) {
  const first = differences.find(({ path }) => !/^(metadata|status)\b/.test(path)) ?? differences[0];
  if (!first) return unreadable ?? "";
  const [last = "", parent = ""] = first.path.split(/\.(?![^[]*])/).reverse();
  const field = [/\[(.*)]$/.exec(parent)?.[1], last].filter(Boolean).join(".");
  const others = differences.length - 1 + omitted;
  const [before, after] = [first.before, first.after].map(
    (value) => value === void 0 ? "none" : typeof value === "object" ? "\u2026" : valueText(value)
  );
  const text = before === after ? field : `${field}: ${[before, after].join(" \u2192 ")}`;
  return others > 0 ? `${text}, and ${others} more` : text;
}
function valueText(value) {
  const plain = typeof value === "string" && !/^(|true|false|null|-?[\d.]+)$/.test(value);
  return plain ? value : JSON.stringify(value, null, 2);
}
function shortUser(user) {
  return user.replace(/^system:serviceaccount:kube-system:|^system:(serviceaccount:)?/, "");
}

// src/main/typescript/history/change-parts.tsx
function ChangeTime({ change: { time, revision } }) {
  if (!time) return /* @__PURE__ */ h6("span", null, "revision ", revision);
  return /* @__PURE__ */ h6("time", { dateTime: time, title: time }, formatTime(time));
}
function ChangeType({ type }) {
  return /* @__PURE__ */ h6("span", { class: `badge ${type.toLowerCase()}` }, type);
}
function Author({ change }) {
  const user = userOf(change);
  return /* @__PURE__ */ h6("span", { class: user.startsWith("system:") ? "muted" : "name", title: user }, shortUser(user));
}
function ObjectName({ object: { kind, namespace, name } }) {
  return /* @__PURE__ */ h6(Fragment, null, /* @__PURE__ */ h6("span", { class: "muted" }, kind), " ", namespace && `${namespace}/`, /* @__PURE__ */ h6("span", { class: "name" }, name));
}
function summaryCell(change) {
  const parts = summary(change).split(/(?= → |, and \d+ more$)/);
  return parts.map((part) => /* @__PURE__ */ h6("bdi", { dir: "ltr" }, part));
}
function kickerOf({ kind, namespace }) {
  return namespace ? `${kind} in ${namespace}` : kind;
}
function Differences(props) {
  return /* @__PURE__ */ h6(Fragment, null, props.unreadable && /* @__PURE__ */ h6("p", { class: "callout warn" }, props.unreadable), /* @__PURE__ */ h6("ul", { class: "differences" }, props.differences?.map(({ path, before, after }) => /* @__PURE__ */ h6("li", null, /* @__PURE__ */ h6("code", null, path), before !== void 0 && /* @__PURE__ */ h6("del", null, valueText(before)), after !== void 0 && /* @__PURE__ */ h6("ins", null, valueText(after))))), props.omitted ? /* @__PURE__ */ h6("p", { class: "muted" }, countOf(props.omitted, "more difference")) : null);
}

// src/main/typescript/ui/panel.tsx
import { Fragment as Fragment2, h as h7 } from "preact";
import { useLayoutEffect as useLayoutEffect4, useRef as useRef3 } from "preact/hooks";
function closePanel() {
  navigate({ open: "", tab: "" });
  focusGrid();
}
function Panel(props) {
  const panel = useRef3(null);
  useLayoutEffect4(() => {
    if (!(document.activeElement instanceof HTMLInputElement)) panel.current?.focus();
  }, []);
  return /* @__PURE__ */ h7("aside", { class: "panel", "aria-labelledby": "panel-title", tabIndex: -1, ref: panel }, /* @__PURE__ */ h7("header", null, /* @__PURE__ */ h7("div", null, /* @__PURE__ */ h7("p", { class: "muted" }, props.kicker), /* @__PURE__ */ h7("h2", { id: "panel-title" }, props.title)), /* @__PURE__ */ h7("button", { class: "quiet", "aria-label": "Close", title: "Close (Esc)", onClick: closePanel }, "\u2715")), props.children);
}
function Facts({ facts }) {
  return /* @__PURE__ */ h7("dl", { class: "facts" }, facts.filter(([, value]) => value).map(([name, value]) => /* @__PURE__ */ h7(Fragment2, { key: name }, /* @__PURE__ */ h7("dt", null, name), /* @__PURE__ */ h7("dd", null, value))));
}

// src/main/typescript/cluster/overview.tsx
import { Fragment as Fragment4, h as h9 } from "preact";

// src/main/typescript/cluster/selected-pods.tsx
import { Fragment as Fragment3, h as h8 } from "preact";
var MAX_PODS = 50;
var PODS = { group: "", version: "v1", resource: "pods", namespaced: true };
function SelectedPods(props) {
  const query = { labelSelector: selectorText(props.selector), limit: String(MAX_PODS) };
  const path = withQuery(pathOf(PODS, props), query);
  const { value, error } = useLoaded(
    path,
    (signal) => json(path, { accept: acceptAs("Table"), signal }),
    { everyMillis: props.moment ? void 0 : 2e3 }
  );
  const columns = value?.columnDefinitions?.map(({ name }) => name) ?? [];
  const more = value?.metadata.continue;
  return /* @__PURE__ */ h8(Fragment3, null, /* @__PURE__ */ h8("h3", null, "Pods"), /* @__PURE__ */ h8("ul", { class: "pods", "aria-label": "Pods" }, value?.rows?.map(({ cells, object: { metadata } }) => {
    const cell = (name) => String(cells[columns.indexOf(name)]);
    const open = objectKey(metadata);
    return /* @__PURE__ */ h8("li", { key: open }, /* @__PURE__ */ h8("a", { href: hashOf({ ...props.route, kind: "pods", open, filter: "", sort: "" }) }, metadata.name), /* @__PURE__ */ h8(Status, { tone: toneOf("Status", cell("Status")) ?? "idle" }, cell("Status")), /* @__PURE__ */ h8("span", { class: "muted" }, cell("Ready")));
  })), more && /* @__PURE__ */ h8("p", { class: "muted" }, "There may be more."), !more && !value?.rows?.length && /* @__PURE__ */ h8("p", { class: "muted" }, value ? "None." : error?.message ?? "Loading\u2026"));
}

// src/main/typescript/cluster/overview.tsx
var MAX_OWNER_DEPTH = 5;
var MAX_EVENTS = 200;
var EVENTS = { group: "", version: "v1", resource: "events", namespaced: true };
function Overview(props) {
  const { metadata, spec, status } = props.object;
  const selector = ["apps", "batch"].includes(props.kind.group) && spec?.selector;
  const { creationTimestamp: created, deletionTimestamp: deleted } = metadata;
  const masked = props.kind.id === "secrets";
  return /* @__PURE__ */ h9(Fragment4, null, /* @__PURE__ */ h9(
    Facts,
    {
      facts: [
        ["Created", created && formatTime(created)],
        ["Deletion", deleted && formatTime(deleted)],
        ["Owners", metadata.ownerReferences && /* @__PURE__ */ h9(Owners, { ...props })],
        ["Labels", metadata.labels && /* @__PURE__ */ h9(Labels, { labels: metadata.labels })]
      ]
    }
  ), selector && /* @__PURE__ */ h9(SelectedPods, { ...props, selector, namespace: metadata.namespace }), /* @__PURE__ */ h9("h3", null, "Events"), /* @__PURE__ */ h9(Events, { ...props }), Array.isArray(status?.conditions) && /* @__PURE__ */ h9(Conditions, { conditions: status.conditions }), metadata.annotations && /* @__PURE__ */ h9("h3", null, "Annotations"), /* @__PURE__ */ h9("ul", { class: "entries" }, Object.entries(metadata.annotations ?? {}).map(([name, value]) => /* @__PURE__ */ h9("li", { key: name }, /* @__PURE__ */ h9("span", { class: "muted" }, name), /* @__PURE__ */ h9("code", null, masked ? "(hidden)" : value)))));
}
function Labels({ labels }) {
  return /* @__PURE__ */ h9("span", { class: "chips" }, Object.entries(labels).map((label) => /* @__PURE__ */ h9("code", null, label.join("="))));
}
function Conditions({ conditions }) {
  const text = (condition, field) => {
    const value = condition?.[field];
    return typeof value === "string" ? value : "";
  };
  return /* @__PURE__ */ h9(Fragment4, null, /* @__PURE__ */ h9("h3", null, "Conditions"), /* @__PURE__ */ h9("ul", { class: "entries" }, conditions.map((condition) => /* @__PURE__ */ h9("li", null, /* @__PURE__ */ h9("span", null, /* @__PURE__ */ h9("span", { class: "name" }, text(condition, "type")), " ", text(condition, "status")), /* @__PURE__ */ h9("span", { class: "muted" }, text(condition, "message") || text(condition, "reason"))))));
}
function Owners({ object: { metadata }, discovery: { kinds }, route: route2, moment }) {
  const own = metadata.ownerReferences ?? [];
  const { value: owners = own } = useLoaded(
    JSON.stringify([own, moment]),
    (signal) => ownersOf(metadata, kinds, moment, signal)
  );
  return /* @__PURE__ */ h9("ul", { class: "plain" }, owners.map((owner) => {
    const kind = kindOfOwner(kinds, owner);
    const namespace = kind?.namespaced ? metadata.namespace : "";
    const open = objectKey({ namespace, name: owner.name });
    const href = kind && hashOf({ ...route2, kind: kind.id, open, filter: "", sort: "" });
    return /* @__PURE__ */ h9("li", null, /* @__PURE__ */ h9("span", { class: "muted" }, owner.kind), " ", /* @__PURE__ */ h9("a", { href }, owner.name));
  }));
}
async function ownersOf(object, kinds, moment, signal) {
  const owners = [];
  let next = object.ownerReferences ?? [];
  for (let depth = 0; depth < MAX_OWNER_DEPTH; depth++) {
    owners.push(...next);
    const controller = next.find((owner2) => owner2.controller);
    const kind = controller && kindOfOwner(kinds, controller);
    if (!kind) break;
    const path = pathOf(kind, { namespace: object.namespace, name: controller.name, moment });
    const accept2 = acceptAs("PartialObjectMetadata");
    const owner = await json(path, { accept: accept2, signal }).catch(() => void 0);
    next = owner?.metadata.ownerReferences ?? [];
  }
  return owners;
}
function Events({ object: { metadata }, kind, moment, version }) {
  const fieldSelector = metadata.uid && kind.id !== "nodes" ? fieldEquals("involvedObject.uid", metadata.uid) : `involvedObject.kind=${kind.name},${fieldEquals("involvedObject.name", metadata.name)}`;
  const list = pathOf(EVENTS, { namespace: metadata.namespace, moment });
  const path = withQuery(list, { fieldSelector, limit: String(MAX_EVENTS) });
  const { value, error } = useLoaded(
    path,
    (signal) => json(path, { signal }),
    { version, everyMillis: moment ? void 0 : 5e3 }
  );
  if (!value?.items.length) {
    return /* @__PURE__ */ h9("p", { class: "muted" }, value ? "None." : error?.message ?? "Loading\u2026");
  }
  const timeOf = (event) => Date.parse(event.lastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp ?? "");
  const newestFirst = value.items.toReversed().sort((a, b) => timeOf(b) - timeOf(a));
  return /* @__PURE__ */ h9("ul", { class: "entries" }, newestFirst.map((event) => /* @__PURE__ */ h9("li", { key: event.metadata.name }, /* @__PURE__ */ h9("span", null, /* @__PURE__ */ h9(Status, { tone: event.type === "Warning" ? "warn" : "idle" }, event.reason), " ", /* @__PURE__ */ h9("span", { class: "muted" }, formatTime(timeOf(event)), (event.count ?? 1) > 1 && `, ${event.count ?? 1} times`)), /* @__PURE__ */ h9("span", null, event.message))));
}

// src/main/typescript/cluster/object-panel.tsx
var RECENT_CHANGES = 20;
function ObjectPanel(props) {
  const { route: route2, kind, discovery } = props;
  const { namespace, name } = parseObjectKey(route2.open);
  const tabs2 = ["Overview", "YAML", ...discovery.hasHistory ? ["Changes"] : []];
  const Tab = route2.tab === "yaml" ? Yaml : route2.tab === "changes" ? RecentChanges : Summary;
  return /* @__PURE__ */ h10(Panel, { kicker: namespace ? `${kind.name} in ${namespace}` : kind.name, title: name }, /* @__PURE__ */ h10(Tabs, { label: "Details", route: route2, field: "tab", names: tabs2 }), /* @__PURE__ */ h10("div", { class: "panel-body" }, /* @__PURE__ */ h10(Tab, { ...props })));
}
function objectPath({ kind, route: route2, moment }) {
  return pathOf(kind, { ...parseObjectKey(route2.open), moment });
}
function Summary(props) {
  const path = objectPath(props);
  const accept2 = props.kind.id === "secrets" ? acceptAs("PartialObjectMetadata") : void 0;
  const { value, error } = useLoaded(path, (signal) => json(path, { accept: accept2, signal }), {
    version: props.version
  });
  return value ? /* @__PURE__ */ h10(Overview, { ...props, object: value }) : /* @__PURE__ */ h10(Pending, { error });
}
function Yaml(props) {
  const [revealed, setRevealed] = useState4(props.kind.id !== "secrets");
  if (revealed) return /* @__PURE__ */ h10(YamlText, { ...props });
  return /* @__PURE__ */ h10(Notice, { title: "The values of this Secret are hidden" }, /* @__PURE__ */ h10("button", { onClick: () => setRevealed(true) }, "Show values"));
}
function YamlText(props) {
  const path = objectPath(props);
  const { value, error } = useLoaded(
    path,
    async (signal) => (await send(path, { accept: "application/yaml", signal })).text(),
    { version: props.version }
  );
  if (value === void 0) return /* @__PURE__ */ h10(Pending, { error });
  return /* @__PURE__ */ h10("pre", { class: "yaml" }, withoutManagedFields(value));
}
function RecentChanges({ route: route2, kind, moment, version }) {
  const object = parseObjectKey(route2.open);
  const terms = [
    changeSelector({ kind, ...object }, false),
    moment && fieldEquals("until", moment)
  ];
  const { value, error } = useLoaded(
    terms.join(),
    (signal) => listChanges(terms, RECENT_CHANGES, "", signal),
    { version }
  );
  if (!value) return /* @__PURE__ */ h10(Pending, { error });
  const scope = { page: "timeline", kind: kind.id, ...object, at: moment };
  return /* @__PURE__ */ h10(Fragment5, null, /* @__PURE__ */ h10("p", null, /* @__PURE__ */ h10("a", { href: hashOf(scope) }, "All changes in the history")), !value.items?.length && /* @__PURE__ */ h10("p", { class: "muted" }, "No recent changes."), value.items?.map((change) => /* @__PURE__ */ h10("section", { key: change.metadata.name }, /* @__PURE__ */ h10("h3", { class: "change-heading" }, /* @__PURE__ */ h10("a", { href: hashOf({ ...scope, open: change.metadata.name }) }, /* @__PURE__ */ h10(ChangeTime, { change })), /* @__PURE__ */ h10(ChangeType, { type: change.type }), /* @__PURE__ */ h10(Author, { change })), /* @__PURE__ */ h10(Differences, { ...change }))));
}

// src/main/typescript/cluster/refused-list.tsx
import { h as h11 } from "preact";
import { useLayoutEffect as useLayoutEffect5 } from "preact/hooks";
function RefusedList(props) {
  const { route: route2, kind } = props;
  const others = route2.kind ? [] : props.kinds.filter(({ namespaced }) => namespaced);
  const { value: found, error } = useLoaded(
    `${route2.kind} ${route2.namespace}`,
    (signal) => findListable([kind, ...others], route2.namespace, signal)
  );
  useLayoutEffect5(() => {
    if (!found) return;
    const { id } = found.kind;
    amend({ namespace: found.namespace, kind: id === kind.id ? route2.kind : id });
  }, [found]);
  if (found === void 0 && !error) return /* @__PURE__ */ h11(Pending, null);
  if (route2.namespace) return /* @__PURE__ */ h11(Pending, { error: props.refusal });
  return /* @__PURE__ */ h11(Notice, { title: "Choose a namespace" }, "You may not list the ", kind.resource, " of all namespaces. Name one of yours above.");
}

// src/main/typescript/cluster/object-table.tsx
var MAX_COLUMN_CHARACTERS = 56;
function ObjectTable(props) {
  const kind = props.discovery.kinds.find(({ id }) => id === props.id);
  if (!kind) return /* @__PURE__ */ h12(Notice, { title: "Unknown kind" }, "The gateway does not serve ", props.id, ".");
  return /* @__PURE__ */ h12(KindTable, { ...props, kind });
}
function KindTable({ route: route2, discovery, moment, kind }) {
  const path = pathOf(kind, { namespace: route2.namespace, moment });
  const table = useMemo2(() => new LiveTable(path, kind.watchable && !moment), [path]);
  useTask((signal) => table.run(signal), [table]);
  const state = useObservable(table.state);
  const rows = useRows(table, state, route2);
  const now = useNow();
  const columns = state.columns.flatMap((column, index) => {
    const hidden = index === 0 ? !kind.namespaced || route2.namespace : column.wide && !route2.wide;
    return hidden ? [] : [gridColumn(column, index, route2.sort, moment ? void 0 : now)];
  });
  const complete = state.phase === "live" || state.phase === "fixed";
  return /* @__PURE__ */ h12(Fragment6, null, /* @__PURE__ */ h12("div", { class: "split" }, /* @__PURE__ */ h12(
    Grid,
    {
      label: kind.resource,
      columns,
      rows,
      open: route2.open,
      onOpen: ({ key }) => navigate({ open: key }),
      query: [kind.id, route2.namespace, route2.filter, route2.sort].join(" ")
    },
    state.phase === "failed" && state.error?.status === 403 && kind.namespaced ? /* @__PURE__ */ h12(RefusedList, { route: route2, kind, kinds: discovery.kinds, refusal: state.error }) : !complete ? /* @__PURE__ */ h12(Pending, { error: state.error }) : state.rows.size > 0 ? /* @__PURE__ */ h12(Notice, { title: "Nothing matches the filter" }) : /* @__PURE__ */ h12(Notice, { title: `No ${kind.resource}` }, kind.namespaced && route2.namespace && `in the namespace ${route2.namespace}`)
  ), route2.open && /* @__PURE__ */ h12(
    ObjectPanel,
    {
      key: `${kind.id} ${route2.open}`,
      route: route2,
      discovery,
      kind,
      moment,
      version: state.rows.get(route2.open)?.resourceVersion
    }
  )), /* @__PURE__ */ h12(Footer, null, /* @__PURE__ */ h12("span", { role: "status" }, /* @__PURE__ */ h12(TablePhase, { state, moment })), /* @__PURE__ */ h12("span", { id: "count" }, rows.length < state.rows.size && `${formatCount(rows.length)} of `, countOf(state.rows.size, "object"))));
}
function useRows(table, state, { sort, filter }) {
  const name = sort.replace(/^-/, "");
  const index = state.columns.findIndex((column) => column.name === name);
  const order = useMemo2(() => {
    const byAge = name === "Age";
    const textOf2 = (row) => byAge ? String(row.createdMillis) : row.cells[index] ?? row.key;
    return new RowOrder((row) => sortKey(textOf2(row)), sort.startsWith("-") !== byAge);
  }, [table, sort, index]);
  const sorted = useMemo2(() => order.sorted(state.rows), [order, state]);
  return useMemo2(() => filtered(sorted, filter), [sorted, filter]);
}
function gridColumn(column, index, sort, now) {
  const { name, length } = column;
  const characters = Math.max(name.length + 2, Math.min(length + 1, MAX_COLUMN_CHARACTERS));
  const least = `${characters}ch + 2 * var(--cell-padding)`;
  return {
    title: name,
    width: `minmax(calc(${least}), calc(${least} + 48px))`,
    sorted: sort === name ? "ascending" : sort === `-${name}` ? "descending" : void 0,
    onSort: () => amend({ sort: sort === name ? `-${name}` : name }),
    cell: ({ cells, createdMillis }) => {
      const text = cells[index] ?? "";
      if (name === "Age" && now && createdMillis) return formatAge(now - createdMillis);
      const tone = toneOf(name, text);
      if (tone) return /* @__PURE__ */ h12(Status, { tone }, text);
      const style = name === "Name" ? "name" : index === 0 || text === "<none>" ? "muted" : "";
      return /* @__PURE__ */ h12("span", { class: style, title: text.length >= characters ? text : void 0 }, text);
    }
  };
}
function TablePhase({ state, moment }) {
  switch (state.phase) {
    case "loading":
      return /* @__PURE__ */ h12(Status, { tone: "idle" }, "Loading");
    case "live":
      return /* @__PURE__ */ h12(Status, { tone: "good" }, "Live");
    case "reconnecting":
      return /* @__PURE__ */ h12(Status, { tone: "warn" }, "Reconnecting");
    case "failed":
      return /* @__PURE__ */ h12(Status, { tone: "bad" }, "Not loaded");
    case "fixed":
      if (moment) return /* @__PURE__ */ h12(Status, { tone: "warn" }, "In the past");
      return /* @__PURE__ */ h12(Status, { tone: "idle" }, "Not live", state.error && ": you may not watch these");
  }
}

// src/main/typescript/cluster/cluster-page.tsx
var DEFAULT_KIND = "pods";
function ClusterPage({ route: route2, discovery }) {
  return /* @__PURE__ */ h13(Fragment7, null, /* @__PURE__ */ h13(ObjectToolbar, { route: route2, discovery }), /* @__PURE__ */ h13(ObjectTable, { route: route2, discovery, id: route2.kind || DEFAULT_KIND, moment: "" }));
}
function ObjectToolbar({ route: route2, discovery }) {
  const id = route2.kind || DEFAULT_KIND;
  const kind = discovery.kinds.find((each) => each.id === id);
  return /* @__PURE__ */ h13("div", { class: "toolbar" }, /* @__PURE__ */ h13(KindSelect, { kinds: discovery.kinds, value: id }), /* @__PURE__ */ h13(NamespaceSelect, { value: route2.namespace, disabled: kind?.namespaced === false }), /* @__PURE__ */ h13(FilterInput, { value: route2.filter, example: "app=web !running" }), /* @__PURE__ */ h13(Toggle, { label: "All columns", route: route2, field: "wide" }));
}

// src/main/typescript/keys/keys-page.tsx
import { Fragment as Fragment9, h as h15 } from "preact";

// src/main/typescript/api/keys.ts
function storeRequest(name, query) {
  const path = withQuery(`/store/${name}`, query);
  return [path, (signal) => json(path, { signal })];
}

// src/main/typescript/keys/key-panel.tsx
import { Fragment as Fragment8, h as h14 } from "preact";
import { useMemo as useMemo3 } from "preact/hooks";

// src/main/typescript/model/values.ts
var CONTEXT_LINES = 2;
var MAX_PAIRS = 1e6;
var MAX_INDENT = 20;
function isCut({ base64, size }) {
  return atob(base64).length < size;
}
function displayed(value) {
  const text = textOf(value);
  if (text !== void 0) return indented(text);
  const rows = atob(value.base64).match(/.{1,8}/gs) ?? [];
  return rows.map((row, index) => {
    const offset = (index * 8).toString(16).padStart(4, "0");
    const bytes = Array.from(row, hex).join(" ");
    return `${offset}  ${bytes.padEnd(23)}  ${row.replace(/[^ -~]/g, ".")}`;
  }).join("\n");
}
function textOf(value) {
  const bytes = Uint8Array.from(atob(value.base64), (byte) => byte.charCodeAt(0));
  try {
    const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes, {
      stream: isCut(value)
    });
    return /(?![\t\r\n])\p{Cc}/u.test(text) ? void 0 : text;
  } catch {
    return void 0;
  }
}
function hex(byte) {
  return byte.charCodeAt(0).toString(16).padStart(2, "0");
}
function indented(text) {
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  let depth = 0;
  const newLine = (step) => `
${"  ".repeat(Math.min(depth += step, MAX_INDENT))}`;
  return text.replace(/"(?:\\.|[^"\\])*"|\{}|\[]|[{}[\],:\s]/g, (token) => {
    if (token === "{" || token === "[") return token + newLine(1);
    if (token === "}" || token === "]") return newLine(-1) + token;
    return token === "," ? token + newLine(0) : token === ":" ? ": " : token.trim();
  });
}
function linesOf(value) {
  if (!value) return [];
  const text = textOf(value);
  if (text !== void 0) return indented(text).split("\n");
  const parts = atob(value.base64).split(/(?<=[ -~]{4})(?=[^ -~])/);
  return parts.map((part) => part.replace(/[^ -~]|\\/g, (byte) => `\\x${hex(byte)}`));
}
function diff(before, after) {
  const hunks = [];
  for (const [sign, line] of edits(linesOf(before), linesOf(after))) {
    const last = hunks.at(-1);
    if (last?.sign === sign) last.lines.push(line);
    else hunks.push({ sign, lines: [line] });
  }
  hunks.forEach(({ sign, lines: lines2 }, index) => {
    const head = index > 0 ? CONTEXT_LINES : 0;
    const hidden = lines2.length - head - (index < hunks.length - 1 ? CONTEXT_LINES : 0);
    if (sign === " " && hidden > 1) lines2.splice(head, hidden, "\u22EF");
  });
  return hunks.some(({ sign }) => sign !== " ") ? hunks : [];
}
function* edits(a, b) {
  let [start, endA, endB] = [0, a.length, b.length];
  while (start < endA && a[start] === b[start]) yield [" ", a[start++] ?? ""];
  while (start < Math.min(endA, endB) && a[endA - 1] === b[endB - 1])
    [endA, endB] = [endA - 1, endB - 1];
  const cell = (i, j) => (i - start) * (endB - start + 1) + j - start;
  const lengths = new Uint16Array(cell(endA, endB) > MAX_PAIRS ? 0 : cell(endA, endB));
  const common = (i, j) => lengths[cell(i, j)] ?? 0;
  for (let i = endA - 1; i >= start && lengths.length > 0; i--) {
    for (let j = endB - 1; j >= start; j--) {
      lengths[cell(i, j)] = a[i] === b[j] ? common(i + 1, j + 1) + 1 : Math.max(common(i + 1, j), common(i, j + 1));
    }
  }
  for (let [i, j] = [start, start]; i < endA || j < endB; ) {
    if (i < endA && j < endB && a[i] === b[j]) {
      yield [" ", a[i++] ?? ""];
      j++;
    } else if (j === endB || i < endA && common(i + 1, j) >= common(i, j + 1)) {
      yield ["-", a[i++] ?? ""];
    } else {
      yield ["+", b[j++] ?? ""];
    }
  }
  for (const line of a.slice(endA)) yield [" ", line];
}

// src/main/typescript/keys/key-panel.tsx
function KeyPanel({ route: route2 }) {
  const { value: found, error } = useLoaded(...storeRequest("value", { key: route2.open }), {
    everyMillis: 2e3
  });
  return /* @__PURE__ */ h14(Panel, { kicker: "Key", title: route2.open }, found ? /* @__PURE__ */ h14("div", { class: "panel-body" }, found.value ? /* @__PURE__ */ h14(PresentValue, { found, value: found.value }) : /* @__PURE__ */ h14("p", { class: "callout warn" }, "This key does not exist now."), /* @__PURE__ */ h14("h3", null, "Versions"), /* @__PURE__ */ h14(Versions, { route: route2, revision: found.revision })) : /* @__PURE__ */ h14(Pending, { error }));
}
function PresentValue({ found, value }) {
  return /* @__PURE__ */ h14(Fragment8, null, /* @__PURE__ */ h14(
    Facts,
    {
      facts: [
        ["Size", formatBytes(value.size)],
        ["Version", found.version],
        ["Revision", found.revision],
        ["Lease", found.lease]
      ]
    }
  ), value.size > 0 && /* @__PURE__ */ h14("pre", { class: "yaml value" }, displayed(value)), isCut(value) && /* @__PURE__ */ h14("p", { class: "muted" }, "Only the first 64 KiB are shown."));
}
function Versions({ route: route2, revision }) {
  const request = storeRequest("versions", { key: route2.open, from: route2.at });
  const { value, error } = useLoaded(...request, { version: revision });
  const complete = value?.items.at(-1)?.type === "Added";
  return /* @__PURE__ */ h14(Fragment8, null, route2.at && /* @__PURE__ */ h14("a", { href: hashOf({ ...route2, at: "" }) }, "Start at the newest version"), value?.items.map((change) => /* @__PURE__ */ h14(Version, { key: change.position, change })) ?? /* @__PURE__ */ h14(Pending, { error }), value?.next && /* @__PURE__ */ h14("a", { href: hashOf({ ...route2, at: value.next }) }, "Older versions"), value && !value.next && !complete && value.compactRevision > 0 && /* @__PURE__ */ h14("p", { class: "muted" }, "Changes up to revision ", value.compactRevision, " have been compacted."));
}
function Version({ change }) {
  const { before, value } = change;
  const hunks = useMemo3(() => diff(before, value), [change.position]);
  const cut = [before, value].some((each) => each && isCut(each));
  return /* @__PURE__ */ h14("section", { "aria-label": `Revision ${change.revision}` }, /* @__PURE__ */ h14("h4", { class: "change-heading" }, change.time && /* @__PURE__ */ h14(ChangeTime, { change }), /* @__PURE__ */ h14(ChangeType, { type: change.type }), /* @__PURE__ */ h14(KeyAuthor, { change }), /* @__PURE__ */ h14("span", { class: "muted" }, "revision ", change.revision)), hunks.length > 0 && /* @__PURE__ */ h14("div", { class: "diff value" }, hunks.map(({ sign, lines: lines2 }) => {
    const Lines = sign === "-" ? "del" : sign === "+" ? "ins" : "code";
    return /* @__PURE__ */ h14(Lines, null, lines2.join("\n"));
  })), cut && /* @__PURE__ */ h14("p", { class: "muted" }, "Only the first 64 KiB are compared."), !cut && value && hunks.length === 0 && /* @__PURE__ */ h14("p", { class: "muted" }, before?.base64 === value.base64 ? "The same value." : "Only its formatting differs."));
}
function KeyAuthor({ change: { storeUser, user } }) {
  return /* @__PURE__ */ h14("span", null, /* @__PURE__ */ h14("span", { class: "name" }, storeUser), " ", user && /* @__PURE__ */ h14("span", { class: "muted" }, "for ", user));
}

// src/main/typescript/keys/keys-page.tsx
var REFRESH = { everyMillis: 1e4 };
function KeysPage({ route: route2 }) {
  const { view, prefix } = route2;
  return /* @__PURE__ */ h15(Fragment9, null, /* @__PURE__ */ h15("div", { class: "toolbar" }, /* @__PURE__ */ h15(
    Tabs,
    {
      label: "Views",
      route: { ...route2, from: "", at: "" },
      field: "view",
      names: ["Present", "Changes", "Deletions"]
    }
  ), /* @__PURE__ */ h15(PrefixInput, { prefix })), view === "changes" || view === "deletions" ? /* @__PURE__ */ h15(Changes, { route: route2, view }) : /* @__PURE__ */ h15(Present, { route: route2 }));
}
function PrefixInput({ prefix }) {
  return /* @__PURE__ */ h15(Fragment9, null, /* @__PURE__ */ h15("button", { "aria-disabled": !prefix, onClick: () => enter(prefix.replace(/(^\/)?[^/]*\/?$/, "")) }, "Up"), /* @__PURE__ */ h15(
    "input",
    {
      key: prefix,
      id: "filter",
      type: "search",
      "aria-label": "Prefix",
      placeholder: "Type a prefix, and press Enter",
      autocomplete: "off",
      spellcheck: false,
      defaultValue: prefix,
      onKeyDown: (event) => {
        if (event.key === "Enter") enter(event.currentTarget.value);
      }
    }
  ));
}
function enter(prefix) {
  navigate({ prefix, from: "", open: "", at: "" });
  focusGrid();
}
function Present({ route: route2 }) {
  const { prefix, from } = route2;
  const loaded = useLoaded(...storeRequest("keys", { prefix, from }), {
    ...REFRESH,
    version: route2.open
  });
  return /* @__PURE__ */ h15(
    KeyTable,
    {
      route: route2,
      label: "Keys",
      loaded,
      columns: [
        {
          title: "Key",
          width: "minmax(220px, 1fr)",
          cell: ({ key }) => /* @__PURE__ */ h15(KeyName, { name: key, prefix })
        },
        {
          title: "Contains",
          width: "130px",
          cell: ({ count }) => count !== void 0 && countOf(count, "key")
        },
        { title: "Version", width: "90px", cell: ({ version }) => version },
        { title: "Revision", width: "110px", cell: ({ revision }) => revision }
      ],
      open: route2.open,
      panel: route2.open && /* @__PURE__ */ h15(KeyPanel, { key: route2.open, route: route2 }),
      onOpen: ({ key, count }) => count === void 0 ? navigate({ open: key, at: "" }) : enter(key),
      total: loaded.value && countOf(loaded.value.count, "key")
    }
  );
}
function Changes({ route: route2, view }) {
  const { prefix, from } = route2;
  const { value, error } = useLoaded(...storeRequest(view, { prefix, from }), from ? {} : REFRESH);
  const items = value?.items.map((change) => ({ key: change.position, change })) ?? [];
  return /* @__PURE__ */ h15(
    KeyTable,
    {
      route: route2,
      label: view === "changes" ? "Changes" : "Deletions",
      loaded: { value: value && { ...value, items }, error },
      columns: [
        { title: "Time", width: "160px", cell: ({ change }) => /* @__PURE__ */ h15(ChangeTime, { change }) },
        {
          title: "Change",
          width: "104px",
          cell: ({ change }) => /* @__PURE__ */ h15(ChangeType, { type: change.type })
        },
        {
          title: "Key",
          width: "minmax(220px, 3fr)",
          cell: ({ change }) => /* @__PURE__ */ h15(KeyName, { name: change.key, prefix })
        },
        {
          title: "By",
          width: "minmax(130px, 1fr)",
          cell: ({ change }) => /* @__PURE__ */ h15(KeyAuthor, { change })
        }
      ],
      open: route2.open && route2.at,
      panel: route2.open && /* @__PURE__ */ h15(KeyPanel, { key: route2.open, route: route2 }),
      onOpen: ({ change }) => navigate({ open: change.key, at: change.position })
    }
  );
}
function KeyName({ name, prefix }) {
  const shared = name.startsWith(prefix) ? prefix : "";
  return /* @__PURE__ */ h15("span", { title: name }, /* @__PURE__ */ h15("span", { class: "muted" }, shared), /* @__PURE__ */ h15("span", { class: "name" }, name.slice(shared.length)));
}
function KeyTable(props) {
  const { route: route2, label } = props;
  const { value, error } = props.loaded;
  return /* @__PURE__ */ h15(Fragment9, null, /* @__PURE__ */ h15("div", { class: "split" }, /* @__PURE__ */ h15(
    Grid,
    {
      ...props,
      rows: value?.items ?? [],
      query: [label, route2.namespace, route2.prefix, route2.from].join(" ")
    },
    value ? /* @__PURE__ */ h15(Notice, { title: `No ${label.toLowerCase()}` }, props.hint ?? (value.next && "The next page searches older changes.")) : /* @__PURE__ */ h15(Pending, { error })
  ), props.panel), /* @__PURE__ */ h15(Footer, null, value && error && /* @__PURE__ */ h15(Status, { tone: "bad" }, "Out of date: ", error.message), props.total && /* @__PURE__ */ h15("span", { id: "count" }, props.total), value?.partial && /* @__PURE__ */ h15(Status, { tone: "warn" }, "Only the keys that you may read"), route2.from && /* @__PURE__ */ h15("a", { href: hashOf({ ...route2, from: "" }) }, "First page"), value?.next && /* @__PURE__ */ h15("a", { href: hashOf({ ...route2, from: value.next }) }, "Next page")));
}

// src/main/typescript/keys/namespace-keys-page.tsx
import { Fragment as Fragment10, h as h16 } from "preact";
var MAX_CELL_CHARACTERS = 200;
function NamespaceKeysPage({ route: route2 }) {
  const { prefix, from } = route2;
  const namespace = route2.namespace || "default";
  const loaded = useLoaded(
    JSON.stringify([namespace, prefix, from]),
    (signal) => listKeys({ namespace, prefix, from }, signal),
    { everyMillis: 3e3 }
  );
  const page = loaded.value;
  const open = page?.items.find(({ key }) => key === route2.open);
  return /* @__PURE__ */ h16(Fragment10, null, /* @__PURE__ */ h16("div", { class: "toolbar" }, /* @__PURE__ */ h16(NamespaceSelect, { value: namespace, disabled: false, single: true }), /* @__PURE__ */ h16(PrefixInput, { prefix })), /* @__PURE__ */ h16(
    KeyTable,
    {
      route: route2,
      label: "Keys",
      loaded,
      columns: [
        {
          title: "Key",
          width: "minmax(180px, 2fr)",
          cell: ({ key }) => /* @__PURE__ */ h16(KeyName, { name: key, prefix })
        },
        {
          title: "Value",
          width: "minmax(120px, 3fr)",
          cell: ({ text, value }) => text?.slice(0, MAX_CELL_CHARACTERS) ?? /* @__PURE__ */ h16("span", { class: "muted" }, formatBytes(value.size))
        },
        { title: "Revision", width: "110px", cell: ({ revision }) => revision },
        { title: "Expires", width: "110px", cell: ({ lease }) => lease && "with lease" }
      ],
      open: route2.open,
      onOpen: ({ key }) => navigate({ open: key }),
      total: page && countOf(page.items.length, "key") + (page.next || from ? " on this page" : ""),
      hint: `Write one with: leme kv put ${prefix}colour red -n ${namespace}`,
      panel: open && /* @__PURE__ */ h16(Panel, { key: open.key, kicker: `Key in ${namespace}`, title: open.key }, /* @__PURE__ */ h16("div", { class: "panel-body" }, /* @__PURE__ */ h16(PresentValue, { found: open, value: open.value })))
    }
  ));
}

// src/main/typescript/sign-in.tsx
import { Fragment as Fragment11, h as h17 } from "preact";
import { useState as useState5 } from "preact/hooks";
function SignIn() {
  const reason = useObservable(signInReason);
  const [token, setToken] = useState5("");
  return /* @__PURE__ */ h17("main", { class: "sign-in" }, /* @__PURE__ */ h17(
    "form",
    {
      onSubmit: (event) => {
        event.preventDefault();
        void signInWithToken(token.trim());
      }
    },
    /* @__PURE__ */ h17("img", { src: "icon.svg", alt: "", width: 40, height: 40 }),
    /* @__PURE__ */ h17("h1", null, "Sign in to Leme"),
    reason && /* @__PURE__ */ h17("p", { class: "callout warn", role: "alert" }, reason),
    BARE_STORE ? /* @__PURE__ */ h17("p", { class: "muted" }, "Start ", /* @__PURE__ */ h17("code", null, "leme console"), " again, and open the link that it prints.") : /* @__PURE__ */ h17(Fragment11, null, /* @__PURE__ */ h17("p", { class: "muted" }, "Open the link that ", /* @__PURE__ */ h17("code", null, "leme console"), " prints, or paste a token that the gateway accepts. The console can do what that user may do."), /* @__PURE__ */ h17("label", null, "Bearer token", /* @__PURE__ */ h17(
      "input",
      {
        type: "password",
        autocomplete: "off",
        autofocus: true,
        required: true,
        value: token,
        onInput: (event) => setToken(event.currentTarget.value)
      }
    )), /* @__PURE__ */ h17("button", { class: "primary" }, "Sign in"))
  ));
}

// src/main/typescript/store/store-page.tsx
import { h as h21 } from "preact";

// src/main/typescript/model/samples.ts
var WINDOW_SECONDS = 300;
var MIN_INTERVAL_SECONDS = 0.5;
var LONG_INTERVAL_SECONDS = 10;
function samplesOf(readings) {
  const [first, ...later] = readings.toSorted((a, b) => secondsOf(a) - secondsOf(b));
  if (!first) return [];
  const start = secondsOf(later.at(-1) ?? first) - WINDOW_SECONDS;
  const samples = [];
  let before = first;
  for (const after of later) {
    const [from, to] = [secondsOf(before), secondsOf(after)];
    if (to - from < MIN_INTERVAL_SECONDS) continue;
    const sample = sampleBetween(before, after);
    if (to > start && (samples.length === 0 || to - from > LONG_INTERVAL_SECONDS)) {
      samples.push({
        ...sample,
        seconds: Math.max(from, start),
        lag: before.follow?.lagSeconds ?? null
      });
    }
    if (to > start) samples.push(sample);
    before = after;
  }
  return samples;
}
function secondsOf({ time }) {
  return Date.parse(time) / 1e3;
}
function sampleBetween(before, after) {
  const elapsed = secondsOf(after) - secondsOf(before);
  const [old, calls] = before.calls?.since === after.calls?.since ? [before.calls, after.calls] : [];
  const rate = (count = NaN) => elapsed > 0 && count >= 0 ? count / elapsed : null;
  const reads = subtract(calls?.reads, old?.reads);
  const writes = subtract(calls?.writes, old?.writes);
  const failed = (of) => of ? of.reads.failed + of.writes.failed : NaN;
  const latency = (of, rank) => of && calls ? quantile(rank, of, calls.bucketSeconds) : null;
  return {
    seconds: secondsOf(after),
    revisions: rate(Number(after.revision) - Number(before.revision)),
    reads: rate(reads?.count),
    writes: rate(writes?.count),
    failures: rate(failed(calls) - failed(old)),
    readMedian: latency(reads, 0.5),
    readP99: latency(reads, 0.99),
    writeMedian: latency(writes, 0.5),
    writeP99: latency(writes, 0.99),
    syncMedian: slowestSync(before, after, 0.5),
    syncP99: slowestSync(before, after, 0.99),
    lag: after.follow?.lagSeconds ?? null
  };
}
function slowestSync(before, { members = [] }, rank) {
  const times = members.flatMap(({ id, status }) => {
    const old = before.members?.find((member) => member.id === id);
    const syncs = subtract(status?.syncs, old?.status?.syncs);
    return (syncs && quantile(rank, syncs, status?.syncs?.bucketSeconds ?? [])) ?? [];
  });
  return times.length > 0 ? Math.max(...times) : null;
}
function subtract(after, before) {
  if (!after || !before) return void 0;
  return {
    count: after.count - before.count,
    buckets: after.buckets.map((count, index) => count - (before.buckets[index] ?? 0))
  };
}
function quantile(rank, { count, buckets }, bounds) {
  if (count <= 0) return null;
  const index = buckets.findIndex((within2) => within2 >= rank * count);
  const [upper, within] = [bounds[index], buckets[index]];
  if (upper === void 0 || within === void 0) return bounds.at(-1) ?? null;
  const [lower, below2] = [bounds[index - 1] ?? 0, buckets[index - 1] ?? 0];
  return lower + (upper - lower) * (rank * count - below2) / (within - below2);
}

// src/main/typescript/store/plots.tsx
import { h as h19 } from "preact";
import { useLayoutEffect as useLayoutEffect7, useState as useState7 } from "preact/hooks";

// src/main/typescript/store/plot.tsx
import { h as h18 } from "preact";
import { useLayoutEffect as useLayoutEffect6, useRef as useRef4, useState as useState6 } from "preact/hooks";
import uPlot from "uplot";

// src/main/typescript/ui/theme.ts
var STORAGE_KEY2 = "leme.theme";
var prefersDark = matchMedia("(prefers-color-scheme: dark)");
var theme = new Observable("light");
function systemTheme() {
  return prefersDark.matches ? "dark" : "light";
}
function applyTheme() {
  const chosen = localStorage.getItem(STORAGE_KEY2);
  const current = chosen === "light" || chosen === "dark" ? chosen : systemTheme();
  document.documentElement.style.colorScheme = current;
  theme.set(current);
}
function followTheme() {
  applyTheme();
  prefersDark.addEventListener("change", applyTheme);
}
function switchTheme() {
  const other = theme.value === "dark" ? "light" : "dark";
  if (other === systemTheme()) localStorage.removeItem(STORAGE_KEY2);
  else localStorage.setItem(STORAGE_KEY2, other);
  applyTheme();
}

// src/main/typescript/store/plot.tsx
var HEIGHT_PIXELS = 150;
var MIN_SPAN_SECONDS = 30;
function Plot(props) {
  const { lines: lines2, samples, format } = props;
  const frame = useRef4(null);
  const plot = useRef4();
  const [pointed, setPointed] = useState6(null);
  const currentTheme = useObservable(theme);
  useLayoutEffect6(() => {
    const element = frame.current;
    if (!element) return;
    const made = new uPlot(options(props, element, setPointed), [], element);
    const observer = new ResizeObserver(
      () => made.setSize({ width: element.clientWidth, height: HEIGHT_PIXELS })
    );
    observer.observe(element);
    plot.current = made;
    return () => {
      observer.disconnect();
      made.destroy();
    };
  }, [currentTheme]);
  useLayoutEffect6(() => {
    const values = lines2.map(({ field }) => samples.map((sample) => sample[field]));
    plot.current?.setData([samples.map(({ seconds }) => seconds), ...values]);
  }, [samples, currentTheme]);
  return /* @__PURE__ */ h18("figure", { class: "card" }, /* @__PURE__ */ h18("figcaption", null, props.title), samples.length > 1 && samples.every((sample) => lines2.every(({ field }) => sample[field] === null)) && /* @__PURE__ */ h18("p", { class: "muted no-values" }, props.empty), /* @__PURE__ */ h18("div", { class: "plot", ref: frame, "aria-hidden": true }), /* @__PURE__ */ h18("ul", { class: "legend" }, lines2.map(({ label, field, colour, dashed }) => {
    const value = samples.at(pointed ?? -1)?.[field] ?? null;
    return /* @__PURE__ */ h18("li", null, /* @__PURE__ */ h18("i", { class: dashed ? "dashed" : void 0, style: { color: `var(${colour})` } }), /* @__PURE__ */ h18("span", { class: "muted" }, label), " ", value === null ? "\u2013" : format(value));
  })));
}
function options({ lines: lines2, format }, element, point) {
  const resolve = (property) => {
    element.style.color = `var(${property})`;
    return getComputedStyle(element).color;
  };
  const axis = {
    stroke: resolve("--muted"),
    font: `11px ${getComputedStyle(element).fontFamily}`,
    ticks: { show: false }
  };
  return {
    width: element.clientWidth,
    height: HEIGHT_PIXELS,
    padding: [8, 24, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false } },
    hooks: { setCursor: [({ cursor }) => point(cursor.idx ?? null)] },
    scales: {
      x: {
        range: (_, min, max) => max ? [Math.min(min, max - MIN_SPAN_SECONDS), max] : [null, null]
      },
      y: { range: (_, _min, max) => [0, max ? max * 1.1 : 1] }
    },
    axes: [
      {
        ...axis,
        size: 26,
        gap: 9,
        space: 90,
        grid: { show: false },
        values: (_, ticks) => ticks.map((seconds) => formatTime(seconds * 1e3).slice(-8))
      },
      {
        ...axis,
        size: 54,
        grid: { stroke: resolve("--line"), width: 1 },
        values: (_, ticks) => ticks.map(format)
      }
    ],
    series: [
      {},
      ...lines2.map(({ colour, dashed }) => ({
        stroke: resolve(colour),
        width: 1.5,
        dash: dashed ? [4, 4] : void 0,
        points: { show: true, size: 3, fill: resolve(colour), filter: isolatedPoints }
      }))
    ]
  };
}
function isolatedPoints(plot, series) {
  const values = Array.from(plot.data[series] ?? []);
  const has = (index) => typeof values[index] === "number";
  return [...values.keys()].filter((index) => has(index) && !has(index - 1) && !has(index + 1));
}

// src/main/typescript/store/plots.tsx
var REVISIONS = [{ label: "all writers", field: "revisions", colour: "--accent" }];
var CALLS = [
  { label: "writes", field: "writes", colour: "--accent" },
  { label: "reads", field: "reads", colour: "--second" },
  { label: "failed", field: "failures", colour: "--bad" }
];
var LATENCIES = [
  { label: "write median", field: "writeMedian", colour: "--accent" },
  { label: "write p99", field: "writeP99", colour: "--accent", dashed: true },
  { label: "read median", field: "readMedian", colour: "--second" },
  { label: "read p99", field: "readP99", colour: "--second", dashed: true }
];
var SYNCS = [
  { label: "median", field: "syncMedian", colour: "--accent" },
  { label: "p99", field: "syncP99", colour: "--accent", dashed: true }
];
var LAG = [{ label: "lag", field: "lag", colour: "--second" }];
function Plots({ store }) {
  const { name } = store.metadata;
  const { value: first } = useLoaded(name, (signal) => listStores(signal, true));
  const [own, setOwn] = useState7([]);
  useLayoutEffect7(() => setOwn([...own, store].slice(-WINDOW_SECONDS)), [store]);
  const recent = first?.find(({ metadata }) => metadata.name === name)?.recent ?? [];
  const having = (field) => samplesOf([...recent, ...own].filter((each) => each[field]));
  const calls = having("calls");
  return /* @__PURE__ */ h19("div", { class: "cards plots" }, /* @__PURE__ */ h19(
    Plot,
    {
      title: "Revisions a second",
      lines: REVISIONS,
      samples: having("revision"),
      format: formatRate
    }
  ), isFollower(store) && /* @__PURE__ */ h19(
    Plot,
    {
      title: "Lag behind the source",
      lines: LAG,
      samples: having("follow"),
      format: formatSeconds
    }
  ), store.calls && /* @__PURE__ */ h19(
    Plot,
    {
      title: "This gateway's calls a second",
      lines: CALLS,
      samples: calls,
      format: formatRate
    }
  ), store.calls ? /* @__PURE__ */ h19(
    Plot,
    {
      title: "Latency of those calls",
      lines: LATENCIES,
      samples: calls,
      format: formatSeconds,
      empty: "No calls in this time"
    }
  ) : /* @__PURE__ */ h19(
    Plot,
    {
      title: "Disk syncs of the slowest member",
      lines: SYNCS,
      samples: having("members"),
      format: formatSeconds,
      empty: store.members?.some(({ status }) => status?.syncs) ? "No syncs in this time" : "No member's /metrics can be read"
    }
  ));
}

// src/main/typescript/store/top-section.tsx
import { Fragment as Fragment12, h as h20 } from "preact";
function TopSection({ route: route2, store }) {
  const sort = route2.tab === "space" ? "bytes" : "count";
  const { value, error } = useLoaded(`${store} ${sort}`, (signal) => getTop(store, sort, signal), {
    everyMillis: 2e3
  });
  return /* @__PURE__ */ h20("section", { "aria-labelledby": "top-title" }, /* @__PURE__ */ h20("div", { class: "section-heading" }, /* @__PURE__ */ h20("h2", { id: "top-title" }, "Top"), /* @__PURE__ */ h20(
    Tabs,
    {
      label: "Top",
      route: route2,
      field: "tab",
      names: ["Writes", "Reads", "Watches", "Space"]
    }
  )), value?.warnings?.map((warning) => /* @__PURE__ */ h20("p", { class: "callout warn" }, warning)), value ? /* @__PURE__ */ h20("div", { class: "cards pairs" }, /* @__PURE__ */ h20(Charts, { top: value, tab: route2.tab })) : /* @__PURE__ */ h20(Pending, { error }));
}
function Charts({ top, tab }) {
  if (tab === "space") return /* @__PURE__ */ h20(Space, { top });
  if (tab !== "reads" && tab !== "watches") return /* @__PURE__ */ h20(Rankings, { top, of: top.writes });
  if (!top.gateway) return /* @__PURE__ */ h20(Rankings, { top, of: top[tab] });
  return /* @__PURE__ */ h20(Fragment12, null, /* @__PURE__ */ h20(Rankings, { top, of: top.gateway[tab], source: " at the gateway" }), /* @__PURE__ */ h20(Rankings, { top, of: top[tab], source: " at the store" }));
}
function Rankings({ top, of, source = "" }) {
  const rates = ({ perSecond, bytesPerSecond }) => ({
    size: perSecond,
    value: `${formatRate(perSecond)}/s`,
    detail: `${formatBytes(bytesPerSecond)}/s`
  });
  const prefixes = of?.prefixes?.map((row) => ({ ...rates(row), label: below(top, row.prefix) }));
  const clients = of?.clients?.map((row) => ({
    ...rates(row),
    label: shortUser(row.user ?? row.address ?? "unknown"),
    note: row.client
  }));
  const empty = "Nothing in the last seconds.";
  return /* @__PURE__ */ h20(Fragment12, null, /* @__PURE__ */ h20(Bars, { title: `Prefixes${source}`, bars: prefixes, empty }), /* @__PURE__ */ h20(Bars, { title: `Clients${source}`, bars: clients, empty }));
}
function Space({ top }) {
  const { space } = top;
  const bars = (field) => space?.prefixes?.map((row) => ({
    label: below(top, row.prefix),
    size: row[field],
    value: formatBytes(row[field]),
    detail: countOf(row.keys, "key")
  })).sort((a, b) => b.size - a.size);
  const caveat = space?.complete === false ? ", so far" : space?.sampled ? ", estimated" : "";
  const empty = space ? "No keys." : "Not measured yet.";
  return /* @__PURE__ */ h20(Fragment12, null, /* @__PURE__ */ h20(Bars, { title: `Present values${caveat}`, bars: bars("bytes"), empty }), /* @__PURE__ */ h20(Bars, { title: `Their history${caveat}`, bars: bars("historyBytes"), empty }));
}
function below(top, prefix) {
  return prefix.startsWith(top.prefix) && prefix.slice(top.prefix.length) || prefix;
}
function Bars({ title, bars = [], empty }) {
  const largest = Math.max(Number.MIN_VALUE, ...bars.map(({ size }) => size));
  return /* @__PURE__ */ h20("figure", { class: "card" }, /* @__PURE__ */ h20("figcaption", null, title), bars.length === 0 && /* @__PURE__ */ h20("p", { class: "muted" }, empty), /* @__PURE__ */ h20("ol", { class: "bars" }, bars.map(({ label, note, size, value, detail }) => /* @__PURE__ */ h20("li", null, /* @__PURE__ */ h20("span", { class: "bar", title: label, style: { "--share": `${100 * size / largest}%` } }, label, " ", /* @__PURE__ */ h20("span", { class: "muted" }, note)), /* @__PURE__ */ h20("span", null, value), /* @__PURE__ */ h20("span", { class: "muted" }, detail)))));
}

// src/main/typescript/store/store-page.tsx
var PHASES = {
  IMPORTING: "Importing a snapshot of",
  FOLLOWING: "Following",
  PROMOTING: "Taking over from"
};
function StorePage({ route: route2 }) {
  const { value: stores, error } = useLoaded("stores", listStores, { everyMillis: 1e3 });
  const store = stores?.find(({ metadata }) => metadata.name === route2.store) ?? stores?.[0];
  if (!stores || !store) return /* @__PURE__ */ h21(Pending, { error });
  const { name } = store.metadata;
  return /* @__PURE__ */ h21("div", { class: "dashboard" }, stores.length > 1 && /* @__PURE__ */ h21("label", null, "Store", /* @__PURE__ */ h21("select", { value: name, onChange: (event) => navigate({ store: event.currentTarget.value }) }, stores.map(({ metadata }) => /* @__PURE__ */ h21("option", null, metadata.name)))), [...error?.status ? [error.message] : [], ...store.errors ?? []].map((text) => /* @__PURE__ */ h21("p", { class: "callout bad" }, text)), isFollower(store) && /* @__PURE__ */ h21(Source, { follow: store.follow }), /* @__PURE__ */ h21("div", { class: "overview" }, /* @__PURE__ */ h21(Figures, { store }), /* @__PURE__ */ h21(Members, { store })), /* @__PURE__ */ h21(Plots, { key: name, store }), store.follow?.phase !== "IMPORTING" && /* @__PURE__ */ h21(TopSection, { route: route2, store: name }));
}
function Figures({ store }) {
  const { members = [], leader, revision, sizeBytes, quotaBytes = 0 } = store;
  const used = Math.max(0, ...members.map(({ status }) => status?.sizeBytes ?? 0)) / quotaBytes;
  const leading = members.find(({ id }) => id === leader);
  const figures = [
    ["Leader", leader ? leading?.name ?? leader : /* @__PURE__ */ h21(Status, { tone: "bad" }, "None")],
    ["Revision", revision ? formatCount(Number(revision)) : "\u2013"],
    ["Size", sizeBytes === void 0 ? "\u2013" : formatBytes(sizeBytes)]
  ];
  return /* @__PURE__ */ h21("dl", { class: "card figures" }, figures.map(([name, value]) => /* @__PURE__ */ h21("div", null, /* @__PURE__ */ h21("dt", null, name), /* @__PURE__ */ h21("dd", null, value))), /* @__PURE__ */ h21("div", { class: "quota" }, /* @__PURE__ */ h21("dt", null, "Quota"), quotaBytes > 0 ? /* @__PURE__ */ h21("dd", null, /* @__PURE__ */ h21("meter", { "aria-label": "Quota", value: used, low: 0.8, high: 0.95, optimum: 0 }), Math.round(100 * used), "% of ", formatBytes(quotaBytes)) : /* @__PURE__ */ h21("dd", null, "No limit reported")));
}
function Members({ store }) {
  const { members = [] } = store;
  const applied = Math.max(...members.map(({ status }) => status?.appliedIndex ?? 0));
  const hasSyncs = members.some(({ status }) => status?.syncs);
  return /* @__PURE__ */ h21("div", { class: "card members" }, /* @__PURE__ */ h21("table", { "aria-label": "Members" }, /* @__PURE__ */ h21("thead", null, /* @__PURE__ */ h21("tr", null, ["Member", "State", "Revision", "Entries behind", "Term", "Size", "Version"].map(
    (title) => /* @__PURE__ */ h21("th", { scope: "col" }, title)
  ), hasSyncs && /* @__PURE__ */ h21("th", { scope: "col", title: "Since the member's start" }, "Sync p99"))), /* @__PURE__ */ h21("tbody", null, members.map((member) => /* @__PURE__ */ h21("tr", { key: member.id }, /* @__PURE__ */ h21("th", { scope: "row", class: "name", title: member.clientURLs?.join(", ") }, member.name || member.id), /* @__PURE__ */ h21("td", null, /* @__PURE__ */ h21(MemberState, { member, store })), /* @__PURE__ */ h21("td", null, member.status && formatCount(Number(member.status.revision))), /* @__PURE__ */ h21("td", null, member.status && formatCount(applied - member.status.appliedIndex)), /* @__PURE__ */ h21("td", null, member.status?.term), /* @__PURE__ */ h21("td", null, member.status && formatBytes(member.status.sizeBytes)), /* @__PURE__ */ h21("td", null, member.status?.version), hasSyncs && /* @__PURE__ */ h21("td", null, syncP99(member)))))));
}
function MemberState({ member: { id, status, learner }, store }) {
  const role = id === store.leader ? "Leader" : learner ? "Learner" : "Follower";
  if (!status && !store.errors?.length)
    return /* @__PURE__ */ h21(Status, { tone: "idle" }, role, ", not among the endpoints");
  if (!status) return /* @__PURE__ */ h21(Status, { tone: "warn" }, role, ", not reached");
  const errors = status.errors ?? [];
  return /* @__PURE__ */ h21(Status, { tone: errors.length > 0 ? "bad" : "good" }, [role, ...errors].join(", "));
}
function Source({ follow }) {
  const { phase, problem, sourceEndpoints, sourceRevision, lagSeconds } = follow;
  return /* @__PURE__ */ h21("section", { class: "card source", "aria-label": "Source" }, /* @__PURE__ */ h21("strong", null, /* @__PURE__ */ h21(Status, { tone: problem ? "bad" : phase === "FOLLOWING" ? "good" : "warn" }, PHASES[phase] ?? phase, " ", sourceEndpoints.join(", "))), /* @__PURE__ */ h21("span", null, "Lag ", formatSeconds(lagSeconds)), sourceRevision !== "0" && /* @__PURE__ */ h21("span", { class: "muted" }, "Last seen at revision ", formatCount(Number(sourceRevision))), problem && /* @__PURE__ */ h21("p", { class: "callout bad" }, problem));
}
function syncP99({ status }) {
  const seconds = status?.syncs ? quantile(0.99, status.syncs, status.syncs.bucketSeconds) : null;
  return seconds === null ? "\u2013" : formatSeconds(seconds);
}

// src/main/typescript/history/history-page.tsx
import { Fragment as Fragment17, h as h27 } from "preact";

// src/main/typescript/history/changes-view.tsx
import { Fragment as Fragment15, h as h24 } from "preact";
import { useEffect as useEffect2, useMemo as useMemo4, useRef as useRef6, useState as useState10 } from "preact/hooks";

// src/main/typescript/api/change-feed.ts
var PAGE_CHANGES = 200;
var POLL_CHANGES = 1e3;
var POLL_MILLIS = 2e3;
var PAGES_PER_STEP = 10;
var MAX_CHANGES = 5e3;
var ChangeFeed = class {
  constructor(selector, until) {
    this.selector = selector;
    this.until = until;
    const older = { until, token: "" };
    this.state = new Observable({ changes: [], loading: true, older });
  }
  selector;
  until;
  state;
  /** The revision up to which all changes were read. */
  newest = "";
  steps = Promise.resolve();
  async run(signal) {
    while (!signal.aborted) {
      await (this.newest && !this.until ? this.loadNewer(signal) : this.loadOlder(signal));
      const { error } = this.state.value;
      if (error ? !error.transient : this.until) return;
      await pause(POLL_MILLIS, signal);
    }
  }
  loadOlder(signal) {
    this.update({ loading: true });
    return this.step(() => this.readOlder(signal));
  }
  loadNewer(signal) {
    return this.step(async () => {
      const terms = [this.selector, fieldEquals("since", this.newest)];
      const { metadata, items = [] } = await listChanges(terms, POLL_CHANGES, "", signal);
      if (metadata.continue) {
        this.newest = "";
        this.update({ changes: [], older: { until: "", token: "" }, loading: true });
        return this.readOlder(signal);
      }
      this.newest = metadata.resourceVersion;
      if (items.length === 0) return;
      const changes = distinct([...items, ...this.state.value.changes]);
      const dropped = changes.splice(MAX_CHANGES)[0];
      this.update({ changes, ...dropped && { older: { until: dropped.revision, token: "" } } });
    });
  }
  async readOlder(signal) {
    const wanted = Math.min(MAX_CHANGES, this.state.value.changes.length + PAGE_CHANGES / 2);
    for (let pages = 0; pages < PAGES_PER_STEP; pages++) {
      const { older, changes } = this.state.value;
      if (!older || changes.length >= wanted) return;
      const terms = [this.selector, older.until && fieldEquals("until", older.until)];
      const { metadata, items = [] } = await listChanges(terms, PAGE_CHANGES, older.token, signal);
      this.newest ||= metadata.resourceVersion;
      this.update({
        changes: distinct([...changes, ...items]),
        older: metadata.continue ? { until: older.until, token: metadata.continue } : void 0
      });
    }
  }
  /** Steps run one after the other, because each builds on the state that the last one left. */
  step(read) {
    this.steps = this.steps.then(read).then(
      () => this.update({ loading: false, error: void 0 }),
      (thrown) => this.update({ loading: false, error: ApiError.of(thrown) })
    );
    return this.steps;
  }
  update(fields) {
    this.state.set({ ...this.state.value, ...fields });
  }
};
function distinct(changes) {
  return [...new Map(changes.map((change) => [change.metadata.name, change])).values()];
}

// src/main/typescript/history/change-panel.tsx
import { Fragment as Fragment14, h as h23 } from "preact";
import { useState as useState9 } from "preact/hooks";

// src/main/typescript/history/undo-dialog.tsx
import { Fragment as Fragment13, h as h22 } from "preact";
import { useLayoutEffect as useLayoutEffect8, useRef as useRef5, useState as useState8 } from "preact/hooks";

// src/main/typescript/api/undo.ts
var IncompleteUndo = class extends Error {
};
var MAX_ATTEMPTS = 10;
async function tryUndo(change, signal) {
  for (let attempt = 1; ; attempt++) {
    const plan = await planUndo(change, signal);
    try {
      return { plan, warnings: plan.request ? await dryRun(plan.request) : [] };
    } catch (thrown) {
      const { status, message } = ApiError.of(thrown);
      if (status === 0 || status === 429) throw thrown;
      if (status !== 409 || attempt === MAX_ATTEMPTS)
        return { plan, refusal: message, warnings: [] };
    }
  }
}
async function dryRun(request) {
  const deletes = request.method === "DELETE";
  const body = deletes ? { ...request.body, dryRun: ["All"] } : request.body;
  const response = await write({
    ...request,
    body,
    path: withQuery(request.path, { dryRun: "All" })
  });
  const quoted = response.headers.get("Warning")?.match(/"(\\.|[^"\\])*"/g) ?? [];
  const warnings = quoted.map((text) => text.slice(1, -1).replace(/\\(.)/g, "$1"));
  return [...warnings, ...await deviations(request, response)];
}
async function deviations(request, response) {
  if (request.method === "DELETE") return [];
  const fields = altered("", JSON.parse(JSON.stringify(request.body)), await response.json());
  if (fields.length === 0) return [];
  return [`the server does not store these fields as planned: ${fields.join(", ")}`];
}
function altered(path, sent, stored) {
  if (Array.isArray(sent)) {
    const kept = (each) => Array.isArray(stored) && stored.some((other) => altered(path, each, other).length === 0);
    return sent.every(kept) ? [] : [path];
  }
  if (typeof sent !== "object" || sent === null) return sent === (stored ?? null) ? [] : [path];
  const fields = stored ?? {};
  return Object.entries(sent).filter(([name]) => !["managedFields", "generation", "resourceVersion"].includes(name)).flatMap(([name, value]) => altered(path ? `${path}.${name}` : name, value, fields[name]));
}
async function planUndo(change, signal) {
  const text = await (await send(`${changePath(change)}/undo`, { signal })).text();
  return JSON.parse(text, keepLargeIntegers);
}
function keepLargeIntegers(_key, value, context) {
  if (!Number.isInteger(value) || Number.isSafeInteger(value)) return value;
  const { rawJSON } = JSON;
  if (rawJSON && context) return rawJSON(context.source);
  throw new ApiError(400, "This browser would round a number of the object. Use leme undo.");
}
async function sendUndo(change, approved) {
  const plan = await planUndo(change);
  if (!plan.request || JSON.stringify(plan) !== JSON.stringify(approved)) {
    throw new ApiError(409, "The plan has changed.");
  }
  const faults = await deviations(plan.request, await write(plan.request));
  try {
    if (plan.restoreKeys) await restoreKeys(plan.restoreKeys);
  } catch (thrown) {
    faults.push(`not all keys have come back: ${ApiError.of(thrown).message}`);
  }
  if (faults.length > 0) throw new IncompleteUndo(`The undo is incomplete: ${faults.join("; ")}`);
}
async function restoreKeys(path) {
  let page = {};
  do {
    page = await json(withQuery(path, { continue: page.continue }), { method: "POST" });
  } while (page.continue);
}
function write(request) {
  const { method, path, contentType, body } = request;
  const fieldManager = method === "DELETE" ? void 0 : "leme-console";
  return send(withQuery(path, { fieldManager }), {
    method,
    contentType,
    body: JSON.stringify(body)
  });
}

// src/main/typescript/history/undo-dialog.tsx
var EFFECTS = {
  PATCH: { sentence: "This changes", button: "Undo the change" },
  PUT: { sentence: "This changes", button: "Undo the change" },
  DELETE: { sentence: "This deletes", button: "Delete the object" },
  POST: { sentence: "This creates again", button: "Create the object" }
};
function UndoDialog(props) {
  const { name } = props.change.metadata;
  const dialog = useRef5(null);
  const [attempt, setAttempt] = useState8(0);
  const [sending, setSending] = useState8(false);
  const [failure, setFailure] = useState8("");
  const tried = useLoaded(`${name} ${attempt}`, (signal) => tryUndo(name, signal));
  const plan = tried.value?.plan;
  const request = tried.value?.refusal === void 0 ? plan?.request : void 0;
  const risky = request?.method === "DELETE" || Boolean(plan?.conflicts?.length) || plan?.risky;
  const [acceptedPlan, setAcceptedPlan] = useState8();
  const blocked = sending || plan?.risky === true && acceptedPlan !== plan;
  useLayoutEffect8(() => dialog.current?.showModal(), []);
  async function confirm() {
    if (!plan || blocked) return;
    setSending(true);
    try {
      await sendUndo(name, plan);
      dialog.current?.close("done");
    } catch (thrown) {
      setFailure(
        thrown instanceof IncompleteUndo ? thrown.message : failureText(ApiError.of(thrown))
      );
      setAttempt(attempt + 1);
      setSending(false);
    }
  }
  return /* @__PURE__ */ h22(
    "dialog",
    {
      ref: dialog,
      "aria-labelledby": "undo-title",
      onCancel: (event) => sending && event.preventDefault(),
      onClose: (event) => props.onClose(event.currentTarget.returnValue === "done")
    },
    /* @__PURE__ */ h22("h2", { id: "undo-title" }, "Undo the change at revision ", props.change.revision, "?"),
    /* @__PURE__ */ h22("div", { class: "dialog-body" }, failure && /* @__PURE__ */ h22("p", { class: "callout bad", role: "alert" }, failure), tried.value ? /* @__PURE__ */ h22(Preview, { ...tried.value, ...props }) : /* @__PURE__ */ h22(Pending, { error: tried.error }), request && plan?.risky && /* @__PURE__ */ h22("label", null, /* @__PURE__ */ h22(
      "input",
      {
        type: "checkbox",
        checked: acceptedPlan === plan,
        onChange: (event) => setAcceptedPlan(event.currentTarget.checked ? plan : void 0)
      }
    ), " ", "Go ahead, although this may do harm that can't be undone")),
    /* @__PURE__ */ h22("div", { class: "actions" }, /* @__PURE__ */ h22("button", { autofocus: true, disabled: sending, onClick: () => dialog.current?.close() }, "Cancel"), request && /* @__PURE__ */ h22(
      "button",
      {
        class: risky ? "danger" : "primary",
        "aria-disabled": blocked,
        onClick: () => void confirm()
      },
      EFFECTS[request.method]?.button ?? "Undo"
    ))
  );
}
function failureText({ status, message }) {
  if (status === 409) return "Something has changed meanwhile. Check the new preview.";
  if (status === 0) return "No answer came, so the undo may have happened. Check the new preview.";
  return message;
}
function Preview({ plan, refusal, warnings, change }) {
  return /* @__PURE__ */ h22(Fragment13, null, plan.request && /* @__PURE__ */ h22("p", null, EFFECTS[plan.request.method]?.sentence, " ", /* @__PURE__ */ h22(ObjectName, { object: change.object }), plan.request.method === "DELETE" && ", and with it the objects that it owns", "."), /* @__PURE__ */ h22(Differences, { ...plan }), refusal !== void 0 && /* @__PURE__ */ h22("p", { class: "callout bad", role: "alert" }, "The server refuses the undo: ", refusal), [...plan.warnings ?? [], ...warnings].map((warning) => /* @__PURE__ */ h22("p", { class: "callout warn" }, warning)), plan.conflicts?.length ? /* @__PURE__ */ h22(Fragment13, null, /* @__PURE__ */ h22("p", { class: "callout warn" }, "These later changes are lost as well."), /* @__PURE__ */ h22(Differences, { differences: plan.conflicts })) : null);
}

// src/main/typescript/history/change-panel.tsx
function ChangePanel({ route: route2 }) {
  const path = changePath(route2.open);
  const { value, error } = useLoaded(path, (signal) => json(path, { signal }));
  return /* @__PURE__ */ h23(
    Panel,
    {
      kicker: value ? kickerOf(value.object) : "Change",
      title: value?.object.name ?? route2.open
    },
    /* @__PURE__ */ h23("div", { class: "panel-body" }, value ? /* @__PURE__ */ h23(Details, { change: value }) : /* @__PURE__ */ h23(Pending, { error }))
  );
}
function Details({ change }) {
  const [undo, setUndo] = useState9("offered");
  const { object, author = {}, revision } = change;
  const before = String(BigInt(revision) - 1n);
  const { namespace, name } = object;
  const scope = { page: "timeline", kind: kindId(object), namespace, name };
  return /* @__PURE__ */ h23(Fragment14, null, /* @__PURE__ */ h23("div", { class: "actions" }, /* @__PURE__ */ h23("button", { class: "primary", onClick: () => setUndo("asked") }, "Undo\u2026"), /* @__PURE__ */ h23("a", { class: "button", href: hashOf({ ...scope, view: "compare", from: before }) }, "Compare with now"), /* @__PURE__ */ h23(ObjectLinks, { change, before, after: revision })), /* @__PURE__ */ h23("div", { role: "status" }, undo === "done" && /* @__PURE__ */ h23("p", { class: "callout good" }, "The change has been undone.")), /* @__PURE__ */ h23(
    Facts,
    {
      facts: [
        ["Change", /* @__PURE__ */ h23(ChangeType, { type: change.type })],
        ["Time", change.time && /* @__PURE__ */ h23(ChangeTime, { change })],
        ["Revision", revision],
        ["User", author.user],
        ["Store user", !author.user && author.storeUser],
        ["Impersonator", author.impersonator],
        ["Client", author.client],
        ["Verb", author.verb],
        ["Audit ID", author.auditID]
      ]
    }
  ), change.differences?.length ? /* @__PURE__ */ h23("h3", null, "Differences") : null, /* @__PURE__ */ h23(Differences, { ...change }), undo === "asked" && /* @__PURE__ */ h23(UndoDialog, { change, onClose: (done) => setUndo(done ? "done" : "offered") }));
}
function ObjectLinks(props) {
  const { object, type } = props.change;
  const [kind, namespace, open] = [kindId(object), object.namespace, objectKey(object)];
  const link = (label, at) => /* @__PURE__ */ h23(
    "a",
    {
      class: "button",
      href: hashOf({ page: "timeline", view: "objects", kind, namespace, open, at })
    },
    label
  );
  return /* @__PURE__ */ h23(Fragment14, null, type !== "Added" && link("Before", props.before), type !== "Deleted" && link("After", props.after));
}

// src/main/typescript/history/changes-view.tsx
var COLUMNS = [
  {
    title: "Change",
    width: "104px",
    cell: ({ change, folded }) => !folded && /* @__PURE__ */ h24(ChangeType, { type: change.type })
  },
  {
    title: "Object",
    width: "minmax(220px, 3fr)",
    cell: ({ change, folded }) => folded ? /* @__PURE__ */ h24("span", { class: "muted" }, "\u25B8 ", countOf(folded, "heartbeat")) : /* @__PURE__ */ h24(ObjectName, { object: change.object })
  },
  {
    title: "By",
    width: "minmax(130px, 1.5fr)",
    cell: ({ change, folded }) => !folded && /* @__PURE__ */ h24(Author, { change })
  }
];
var SUMMARY = {
  title: "Differences",
  width: "minmax(140px, 4fr)",
  cell: ({ change, folded }) => !folded && summaryCell(change)
};
var WANTED_MATCHES = 20;
var MAX_SEARCH_STEPS = 25;
function ChangesView({ route: route2, selection }) {
  const selector = changeSelector(selection, route2.noise !== "");
  const feed = useMemo4(() => new ChangeFeed(selector, route2.at), [selector, route2.at]);
  const stopped = useRef6(AbortSignal.abort());
  useTask((signal) => feed.run(stopped.current = signal), [feed]);
  const { changes, loading, older, error } = useObservable(feed.state);
  const [unfolded, setUnfolded] = useState10(/* @__PURE__ */ new Set());
  const all = useMemo4(() => changes.map(changeRow), [changes]);
  const matching2 = useMemo4(() => filtered(all, route2.filter), [all, route2.filter]);
  const rows = useMemo4(() => foldHeartbeats(matching2, unfolded), [matching2, unfolded]);
  const oldest = changes.at(-1);
  const time = {
    title: "Time",
    width: `calc(${oldest?.time ? formatTime(oldest.time).length : 16}ch + 2 * var(--cell-padding))`,
    cell: ({ change }) => /* @__PURE__ */ h24(ChangeTime, { change })
  };
  const search = useMemo4(() => ({ steps: 0 }), [feed]);
  const searching = route2.filter !== "" && matching2.length < WANTED_MATCHES;
  useEffect2(() => {
    if (!searching || !older || loading || error || changes.length >= MAX_CHANGES) return;
    if (search.steps++ < MAX_SEARCH_STEPS) void feed.loadOlder(stopped.current);
  }, [searching, older, loading]);
  function loadOlder() {
    if (oldest && changes.length >= MAX_CHANGES) navigate({ at: oldest.revision });
    else if (!loading) void feed.loadOlder(stopped.current);
  }
  return /* @__PURE__ */ h24(Fragment15, null, /* @__PURE__ */ h24("div", { class: "split" }, /* @__PURE__ */ h24(
    Grid,
    {
      label: "Changes",
      columns: [time, ...COLUMNS, ...route2.open ? [] : [SUMMARY]],
      rows,
      open: route2.open,
      onOpen: ({ key, folded }) => folded ? setUnfolded(/* @__PURE__ */ new Set([...unfolded, key])) : navigate({ open: key }),
      query: [selector, route2.at, route2.filter].join(" ")
    },
    loading || error ? /* @__PURE__ */ h24(Pending, { error }) : /* @__PURE__ */ h24(Notice, { title: changes.length > 0 ? "Nothing matches the filter" : "No changes" }, older && "Older changes have not been searched yet.")
  ), route2.open && /* @__PURE__ */ h24(ChangePanel, { key: route2.open, route: route2 })), /* @__PURE__ */ h24(Footer, null, /* @__PURE__ */ h24("span", { role: "status" }, error ? /* @__PURE__ */ h24(Status, { tone: "bad" }, error.message) : /* @__PURE__ */ h24(Status, { tone: route2.at ? "warn" : "good" }, route2.at ? "In the past" : "Live")), /* @__PURE__ */ h24("span", { id: "count" }, matching2.length < all.length && `${formatCount(matching2.length)} of `, countOf(all.length, "change")), older && /* @__PURE__ */ h24("button", { class: "link", "aria-disabled": loading, onClick: loadOlder }, "Load older changes")));
}

// src/main/typescript/history/compare-view.tsx
import { Fragment as Fragment16, h as h25 } from "preact";
import { useMemo as useMemo5 } from "preact/hooks";
var COLUMNS2 = [
  { title: "Change", width: "104px", cell: ({ type }) => /* @__PURE__ */ h25(ChangeType, { type }) },
  {
    title: "Object",
    width: "minmax(220px, 1fr)",
    cell: ({ object }) => /* @__PURE__ */ h25(ObjectName, { object })
  },
  { title: "Differences", width: "minmax(140px, 1fr)", cell: summaryCell }
];
function CompareView({ route: route2, selection }) {
  const query = JSON.stringify([route2.from, route2.at, selection]);
  const { value, error } = useLoaded(
    query,
    (signal) => compare2(route2.from || "oldest", route2.at || "now", selection, signal)
  );
  const all = useMemo5(() => {
    const noise = ({ object }) => object.resource === "events" && !selection.kind;
    return (value?.items ?? []).filter((item) => route2.noise || !noise(item)).map(rowOf2);
  }, [value, route2.noise]);
  const rows = useMemo5(() => filtered(all, route2.filter), [all, route2.filter]);
  const open = all.find(({ key }) => key === route2.open);
  return /* @__PURE__ */ h25(Fragment16, null, /* @__PURE__ */ h25("div", { class: "split" }, /* @__PURE__ */ h25(
    Grid,
    {
      label: "Net changes",
      columns: COLUMNS2,
      rows,
      open: route2.open,
      onOpen: ({ key }) => navigate({ open: key }),
      query: query + route2.filter
    },
    value ? /* @__PURE__ */ h25(Notice, { title: all.length > 0 ? "Nothing matches the filter" : "No differences" }) : /* @__PURE__ */ h25(Pending, { error })
  ), value && open && /* @__PURE__ */ h25(Panel, { key: open.key, kicker: kickerOf(open.object), title: open.object.name }, /* @__PURE__ */ h25("div", { class: "panel-body" }, /* @__PURE__ */ h25("div", { class: "actions" }, /* @__PURE__ */ h25(ObjectLinks, { change: open, before: value.from.revision, after: value.to.revision })), /* @__PURE__ */ h25("p", null, /* @__PURE__ */ h25(ChangeType, { type: open.type }), " between the two moments"), /* @__PURE__ */ h25(Differences, { ...open })))), /* @__PURE__ */ h25(Footer, null, /* @__PURE__ */ h25("span", { role: "status" }, value?.truncated ? /* @__PURE__ */ h25(Status, { tone: "warn" }, "Incomplete: choose a kind, a namespace or a shorter time") : value && `Revision ${value.from.revision} to ${value.to.revision}`), /* @__PURE__ */ h25("span", { id: "count" }, rows.length < all.length && `${formatCount(rows.length)} of `, countOf(all.length, "object"), value?.heartbeats ? `, and ${formatCount(value.heartbeats)} with heartbeats only` : "")));
}
function rowOf2(item) {
  const key = [item.type, kindId(item.object), objectKey(item.object)].join("/");
  return { ...item, key, text: searchText(item) };
}

// src/main/typescript/history/moment-picker.tsx
import { h as h26 } from "preact";
import { useEffect as useEffect3, useState as useState11 } from "preact/hooks";
var REST_MILLIS = 150;
function MomentPicker({ label, field, value, oldest, newest }) {
  const [endName, end] = field === "at" ? ["now", newest] : ["oldest", oldest];
  const located = useLoaded(
    value,
    async (signal) => value ? getMoment(value, signal) : void 0
  );
  const moment = value ? located.value : end;
  const [slid, setSlid] = useState11();
  const [typed, setTyped] = useState11();
  useEffect3(() => {
    if (slid === void 0) return;
    const name = slid === end.revision ? "" : slid;
    const timer = setTimeout(() => {
      amend({ [field]: name });
      setSlid(void 0);
    }, REST_MILLIS);
    return () => clearTimeout(timer);
  }, [slid]);
  function choose(input) {
    const name = parseMoment(input.value || endName);
    input.setCustomValidity(name ? "" : "Type 14:05, 2026-12-26 14:05, 10m or a revision.");
    if (!input.reportValidity() || !name) return;
    setTyped(void 0);
    navigate({ [field]: name === endName ? "" : name });
  }
  const revision = slid ?? moment?.revision ?? (/^\d+$/.test(value) ? value : void 0);
  const time = moment?.time && formatTime(moment.time);
  return /* @__PURE__ */ h26("div", { class: "picker", role: "group", "aria-label": label }, /* @__PURE__ */ h26("label", null, /* @__PURE__ */ h26("span", null, label), /* @__PURE__ */ h26(
    "input",
    {
      value: typed ?? (value ? time ?? value : endName),
      title: "A time (14:05), a duration ago (10m) or a revision",
      autocomplete: "off",
      spellcheck: false,
      onInput: (event) => setTyped(event.currentTarget.value),
      onBlur: () => setTyped(void 0),
      onKeyDown: (event) => {
        if (event.key === "Enter" && typed !== void 0) choose(event.currentTarget);
      }
    }
  )), /* @__PURE__ */ h26("div", { class: "slider" }, /* @__PURE__ */ h26(
    "input",
    {
      type: "range",
      "aria-label": `${label}, as a revision`,
      "aria-valuetext": `revision ${revision ?? "unknown"}, ${time ?? "no time"}`,
      min: oldest.revision,
      max: newest.revision,
      value: revision ?? oldest.revision,
      onInput: (event) => setSlid(event.currentTarget.value)
    }
  ), /* @__PURE__ */ h26("small", null, "History begins at ", oldest.time ? formatTime(oldest.time) : `revision ${oldest.revision}`)), /* @__PURE__ */ h26("span", { class: "muted revision" }, revision && `revision ${revision}`), /* @__PURE__ */ h26("button", { "aria-disabled": !value, onClick: () => navigate({ [field]: "" }) }, field === "at" ? "Now" : "Oldest"));
}

// src/main/typescript/history/history-page.tsx
function HistoryPage(props) {
  if (props.discovery.hasHistory) return /* @__PURE__ */ h27(HistoryViews, { ...props });
  return /* @__PURE__ */ h27(Notice, { title: "This gateway keeps no history" }, "Start it with ", /* @__PURE__ */ h27("code", null, "--history-retention"), ", such as ", /* @__PURE__ */ h27("code", null, "24h,1GiB"), ".");
}
function HistoryViews({ route: route2, discovery }) {
  const now = useLoaded("now", (signal) => getMoment("now", signal), { everyMillis: 2e3 });
  if (!now.value) return /* @__PURE__ */ h27(Pending, { error: now.error });
  const range = { oldest: now.value.oldest, newest: now.value };
  const comparing = route2.view === "compare";
  return /* @__PURE__ */ h27(Fragment17, null, /* @__PURE__ */ h27("div", { class: "moments" }, /* @__PURE__ */ h27(Tabs, { label: "Views", route: route2, field: "view", names: ["Changes", "Objects", "Compare"] }), /* @__PURE__ */ h27("div", { class: "pickers" }, comparing && /* @__PURE__ */ h27(MomentPicker, { label: "From", field: "from", value: route2.from, ...range }), /* @__PURE__ */ h27(
    MomentPicker,
    {
      label: comparing ? "To" : "Moment",
      field: "at",
      value: route2.at,
      ...range
    }
  ))), /* @__PURE__ */ h27(View, { route: route2, discovery }));
}
function View({ route: route2, discovery }) {
  if (route2.view === "objects") {
    const id = route2.kind || DEFAULT_KIND;
    return /* @__PURE__ */ h27(Fragment17, null, /* @__PURE__ */ h27(ObjectToolbar, { route: route2, discovery }), /* @__PURE__ */ h27(ObjectTable, { route: route2, discovery, id, moment: route2.at }));
  }
  const [resource = "", ...group] = route2.kind.split(".");
  const served = discovery.kinds.find(({ id }) => id === route2.kind);
  const kind = served ?? (resource ? { resource, group: group.join("."), namespaced: true } : void 0);
  const selection = { kind, namespace: route2.namespace, name: route2.name };
  const Rows = route2.view === "compare" ? CompareView : ChangesView;
  return /* @__PURE__ */ h27(Fragment17, null, /* @__PURE__ */ h27("div", { class: "toolbar" }, /* @__PURE__ */ h27(KindSelect, { kinds: discovery.kinds, value: route2.kind, optional: true }), /* @__PURE__ */ h27(NamespaceSelect, { value: route2.namespace, disabled: kind?.namespaced === false }), route2.name && /* @__PURE__ */ h27("button", { class: "chip", title: "Show all names", onClick: () => navigate({ name: "" }) }, route2.name, " \u2715"), /* @__PURE__ */ h27(
    FilterInput,
    {
      value: route2.filter,
      example: Rows === CompareView ? "deployment image" : "image !system:"
    }
  ), /* @__PURE__ */ h27(
    Toggle,
    {
      label: Rows === CompareView ? "Events" : "Heartbeats and events",
      route: route2,
      field: "noise"
    }
  )), /* @__PURE__ */ h27(Rows, { route: route2, selection }));
}

// src/main/typescript/app.tsx
var TITLES2 = { store: "Store", cluster: "Cluster", timeline: "History", keys: "Keys" };
function App() {
  const current = useObservable(session);
  return current ? /* @__PURE__ */ h28(Console, { key: current.token, user: current.user }) : /* @__PURE__ */ h28(SignIn, null);
}
function Console({ user }) {
  const current = useObservable(route);
  const online = useObservable(connected);
  useEffect4(() => {
    addEventListener("keydown", onShortcut);
    return () => removeEventListener("keydown", onShortcut);
  }, []);
  useEffect4(() => {
    document.title = `${TITLES2[current.page]} \xB7 Leme`;
  }, [current.page]);
  const Page = !BARE_STORE ? GatewayPage : current.page === "keys" ? KeysPage : StorePage;
  return /* @__PURE__ */ h28(Fragment18, null, /* @__PURE__ */ h28(Masthead, { current, user }), !online && /* @__PURE__ */ h28("p", { class: "banner", role: "alert" }, SERVER, " does not answer, so this page may be out of date. Trying again\u2026"), online && /* @__PURE__ */ h28(SourceLag, null), /* @__PURE__ */ h28("main", null, /* @__PURE__ */ h28("h1", { class: "unseen" }, TITLES2[current.page]), /* @__PURE__ */ h28(Guarded, { route: current }, /* @__PURE__ */ h28(Page, { route: current }))));
}
function SourceLag() {
  const { value: behind } = useLoaded("behind", isBehind, { everyMillis: 3e3 });
  if (!behind) return null;
  return /* @__PURE__ */ h28("p", { class: "banner", role: "alert" }, "The store is behind its source, so this page may be out of date.");
}
function GatewayPage(props) {
  const { value, error } = useLoaded("discovery", discover, { everyMillis: 3e4 });
  const landing = useLanding();
  if (props.route.page === "store") return /* @__PURE__ */ h28(StorePage, { ...props });
  if (props.route.page === "keys") return /* @__PURE__ */ h28(NamespaceKeysPage, { ...props });
  if (landing) return /* @__PURE__ */ h28(Pending, null);
  const Page = props.route.page === "timeline" ? HistoryPage : ClusterPage;
  return value ? /* @__PURE__ */ h28(Page, { ...props, discovery: value }) : /* @__PURE__ */ h28(Pending, { error });
}
function useLanding() {
  const [landing, setLanding] = useState12(!location.hash);
  useTask(async (signal) => {
    if (!landing) return;
    const namespace = await namespaceToOpen(signal).catch(() => void 0);
    if (namespace && !location.hash && !signal.aborted) {
      amend({ page: "keys", namespace: namespace === "default" ? "" : namespace });
    }
    setLanding(false);
  }, []);
  return landing;
}
function Guarded(props) {
  const [error, reset] = useErrorBoundary((thrown) => reportError(thrown));
  useEffect4(reset, [props.route]);
  if (!error) return /* @__PURE__ */ h28(Fragment18, null, props.children);
  return /* @__PURE__ */ h28(Notice, { title: "This page can't be shown" }, ApiError.of(error).message);
}
function Masthead({ current, user }) {
  const dark = useObservable(theme) === "dark";
  return /* @__PURE__ */ h28("header", { class: "masthead" }, /* @__PURE__ */ h28("span", { class: "brand" }, /* @__PURE__ */ h28("img", { src: "icon.svg", alt: "", width: 22, height: 22 }), "Leme"), /* @__PURE__ */ h28("nav", { "aria-label": "Pages" }, PAGES.map((page, index) => /* @__PURE__ */ h28(
    "a",
    {
      href: hashOfPage(page),
      "aria-current": page === current.page && "page",
      "aria-keyshortcuts": String(index + 1)
    },
    TITLES2[page]
  ))), /* @__PURE__ */ h28("span", { class: "muted user" }, user), /* @__PURE__ */ h28("button", { class: "quiet", onClick: switchTheme }, dark ? "Light theme" : "Dark theme"), /* @__PURE__ */ h28("button", { class: "quiet", onClick: () => void signOut() }, "Sign out"));
}
function hashOfPage(page) {
  const { kind, namespace, prefix } = route.value;
  return hashOf({ page, kind, namespace, prefix });
}
function onShortcut(event) {
  const within = (selector) => event.target instanceof Element && event.target.closest(selector);
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  if (within("dialog, select, input:not([type=checkbox], [type=range])")) return;
  const page = PAGES[Number(event.key) - 1];
  if (page) location.hash = hashOfPage(page);
  else if (event.key === "/") document.getElementById("filter")?.focus();
  else if (event.key === "Escape" && route.value.open) closePanel();
  else return;
  event.preventDefault();
}

// src/main/typescript/main.tsx
async function followAddress() {
  const token = /^#token=(.*)/.exec(location.hash)?.[1];
  if (token !== void 0) history.replaceState(null, "", location.pathname + location.search);
  readAddress();
  if (token !== void 0) await signInWithLink(token);
}
options2.vnode = (node) => {
  if (typeof node.props === "string") node.props = printable(node.props);
  else if (typeof node.props.title === "string") node.props.title = printable(node.props.title);
};
followTheme();
restoreSession();
addEventListener("hashchange", () => void followAddress());
await followAddress();
await borrowSession();
render(/* @__PURE__ */ h29(App, null), document.body.appendChild(document.createElement("div")));
