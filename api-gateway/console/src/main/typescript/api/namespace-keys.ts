import { json, withQuery } from "./client";
import type { KeyPage, KeyValue, Value } from "./keys";
import { findListable } from "./rights";

const PAGE_KEYS = 100;
const MAX_SHOWN_BYTES = 64 << 10;

/** What RBAC calls the keys of a namespace. */
const KEYS = { group: "kv.leme.io", resource: "keys" };

/** Keys and values are text if they are UTF-8, and Base64 otherwise. */
interface Item {
  key?: string;
  keyBase64?: string;
  value?: string;
  valueBase64?: string;
  modRevision: number;
  version: number;
  lease?: string;
}

export type NamespaceKey = KeyValue & { value: Value; text?: string };

export async function listKeys(
  { namespace, prefix, from }: Record<"namespace" | "prefix" | "from", string>,
  signal: AbortSignal,
): Promise<KeyPage<NamespaceKey>> {
  const query = { prefix, limit: String(PAGE_KEYS), continue: from };
  const path = withQuery(`/kv/${encodeURIComponent(namespace)}/`, query);
  const page = await json<{ items: Item[]; continue?: string }>(path, { signal });
  return { items: page.items.map(rowOf), next: page.continue };
}

function rowOf(item: Item): NamespaceKey {
  const bytes = item.valueBase64
    ? Uint8Array.from(atob(item.valueBase64), (byte) => byte.charCodeAt(0))
    : new TextEncoder().encode(item.value);
  const shown = Array.from(bytes.subarray(0, MAX_SHOWN_BYTES), (byte) => String.fromCharCode(byte));
  return {
    key:
      item.key ??
      atob(item.keyBase64 ?? "").replace(
        /[^ -~]|\\/g,
        (byte) => `\\x${byte.charCodeAt(0).toString(16).padStart(2, "0")}`,
      ),
    revision: String(item.modRevision),
    version: item.version,
    lease: item.lease,
    value: { size: bytes.length, base64: btoa(shown.join("")) },
    text: item.value,
  };
}

/**
 * The namespace whose keys the console opens on: one that the user may list, unless there are pods
 * to show.
 */
export async function namespaceToOpen(signal: AbortSignal): Promise<string | undefined> {
  const hasPods = (scope: string) =>
    json<{ items: unknown[] }>(`/api/v1${scope}/pods?limit=1`, { signal }).then(
      ({ items }) => items.length > 0,
      () => undefined,
    );
  const anywhere = await hasPods("");
  if (anywhere) return undefined;
  const namespace = (await findListable([KEYS], "", signal))?.namespace;
  if (namespace === undefined || anywhere === false) return namespace;
  return (await hasPods(`/namespaces/${encodeURIComponent(namespace)}`)) ? undefined : namespace;
}
