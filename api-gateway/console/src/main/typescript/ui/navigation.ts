import { Observable } from "../model/observable";
import { hashOf, parseRoute, type Route } from "../model/route";

/** Browsers limit how often the address may change, and keys repeat faster. */
const AMEND_MILLIS = 200;

export const route = new Observable(parseRoute(""));

let amending: ReturnType<typeof setTimeout> | undefined;

export function readAddress(): void {
  clearTimeout(amending);
  route.set(parseRoute(location.hash));
}

/** Changes the route as a step that Back returns from. */
export function navigate(fields: Partial<Route>): void {
  writeAddress();
  route.set({ ...route.value, ...fields });
  if (hashOf(route.value) !== location.hash) history.pushState(null, "", hashOf(route.value));
}

/** Changes the route without such a step. */
export function amend(fields: Partial<Route>): void {
  route.set({ ...route.value, ...fields });
  clearTimeout(amending);
  const { hash } = location;
  // The event of a step to another address may come after this timer.
  amending = setTimeout(() => location.hash === hash && writeAddress(), AMEND_MILLIS);
}

function writeAddress(): void {
  clearTimeout(amending);
  history.replaceState(null, "", hashOf(route.value));
}
