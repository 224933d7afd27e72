import { BARE_STORE } from "./backend";

type Page = "store" | "cluster" | "timeline" | "keys";

export const PAGES: Page[] = BARE_STORE
  ? ["store", "keys"]
  : ["store", "cluster", "timeline", "keys"];
const HOME = BARE_STORE ? "store" : "cluster";

const EMPTY = {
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
  prefix: "",
};

/** What the console shows. All of it is in the address, as `#/PAGE?FIELD=VALUE`. */
export type Route = typeof EMPTY & { page: Page };

const FIELDS = Object.keys(EMPTY) as (keyof typeof EMPTY)[];

export function parseRoute(hash: string): Route {
  const [, path, search] = /^#\/([^?]*)(.*)$/.exec(hash) ?? [];
  const route: Route = { ...EMPTY, page: PAGES.find((page) => page === path) ?? HOME };
  const query = new URLSearchParams(search);
  for (const field of FIELDS) route[field] = query.get(field) ?? "";
  return route;
}

export function hashOf(route: Partial<Route> & Pick<Route, "page">): string {
  const query = new URLSearchParams();
  for (const field of FIELDS) {
    const value = route[field];
    if (value) query.set(field, value);
  }
  return `#/${route.page}${query.size > 0 ? "?" : ""}${query.toString()}`;
}
