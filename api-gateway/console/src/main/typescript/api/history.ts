import { fieldEquals, json, withQuery } from "./client";
import { HISTORY_API, type Kind } from "./kinds";

export interface Moment {
  revision: string;
  time?: string;
}

export interface ObjectReference {
  kind: string;
  group?: string;
  resource: string;
  namespace?: string;
  name: string;
  uid?: string;
}

export interface Difference {
  path: string;
  before?: unknown;
  after?: unknown;
}

/** What happened to one object: in one write, or between two moments. */
export interface NetChange {
  type: "Added" | "Modified" | "Deleted";
  object: ObjectReference;

  differences?: Difference[];
  omitted?: number;
  unreadable?: string;
}

export interface Change extends NetChange, Moment {
  metadata: { name: string };
  heartbeat?: boolean;
  author?: {
    user?: string;
    /** Who wrote to the store: the gateway, or a client that went around it. */
    storeUser?: string;
    impersonator?: string;
    client?: string;
    verb?: string;
    auditID?: string;
  };
}

export interface ChangeList {
  metadata: { resourceVersion: string; continue?: string };
  items?: Change[];
}

export interface Comparison {
  from: Moment;
  to: Moment;
  items?: NetChange[];
  /** The objects that are left out, because only their heartbeats differ. */
  heartbeats?: number;
  truncated?: boolean;
}

/** The objects that a list of changes or a comparison is about. Empty fields select all. */
export interface Selection {
  kind?: Pick<Kind, "group" | "resource" | "namespaced">;
  namespace: string;
  name: string;
}

export function getMoment(name: string, signal: AbortSignal) {
  const path = `${HISTORY_API}/moments/${encodeURIComponent(name)}`;
  return json<Moment & { oldest: Moment }>(path, { signal });
}

export function changePath(name: string): string {
  return `${HISTORY_API}/changes/${encodeURIComponent(name)}`;
}

/** Without `noise` it leaves out heartbeats, and events unless they are the selected kind. */
export function changeSelector({ kind, namespace, name }: Selection, noise: boolean): string {
  return [
    kind && fieldEquals("object.group", kind.group),
    kind && fieldEquals("object.resource", kind.resource),
    namespace && kind?.namespaced !== false && fieldEquals("object.namespace", namespace),
    name && fieldEquals("object.name", name),
    !noise && "heartbeat=false",
    !noise && !kind && "object.resource!=events",
  ]
    .filter(Boolean)
    .join(",");
}

export function listChanges(terms: string[], limit: number, token: string, signal: AbortSignal) {
  const fieldSelector = terms.filter(Boolean).join(",");
  const query = { fieldSelector, limit: String(limit), continue: token };
  return json<ChangeList>(withQuery(`${HISTORY_API}/changes`, query), { signal });
}

export async function compare(
  from: string,
  to: string,
  { kind, namespace, name }: Selection,
  signal: AbortSignal,
): Promise<Comparison> {
  const spec = {
    from,
    to,
    group: kind?.group,
    resource: kind?.resource,
    namespace: (kind?.namespaced !== false && namespace) || undefined,
    name: name || undefined,
  };
  const body = JSON.stringify({ apiVersion: "history.leme.io/v1alpha1", kind: "Comparison", spec });
  const path = `${HISTORY_API}/comparisons`;
  return (await json<{ status: Comparison }>(path, { method: "POST", body, signal })).status;
}
