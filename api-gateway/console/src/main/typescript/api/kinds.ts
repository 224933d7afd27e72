import { json } from "./client";

export const HISTORY_GROUP = "history.leme.io";
export const HISTORY_API = `/apis/${HISTORY_GROUP}/v1alpha1`;

/** A resource that can be listed, in the preferred version of its group that has it. */
export interface Kind {
  /** As kubectl names it: `pods`, `deployments.apps`. */
  id: string;
  group: string;
  version: string;
  resource: string;
  name: string;
  shortNames: string[];
  namespaced: boolean;
  watchable: boolean;
}

export interface Metadata {
  name: string;
  namespace?: string;
  uid?: string;
  resourceVersion?: string;
  creationTimestamp?: string;
  deletionTimestamp?: string;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
  ownerReferences?: Owner[];
}

export interface Owner {
  apiVersion: string;
  kind: string;
  name: string;
  controller?: boolean;
}

export interface Discovery {
  kinds: Kind[];
  hasHistory: boolean;
}

interface GroupList {
  items: { metadata: { name?: string }; versions: { version: string; resources?: Resource[] }[] }[];
}

interface Resource {
  resource: string;
  responseKind?: { kind: string };
  scope: string;
  shortNames?: string[];
  verbs?: string[];
}

export async function discover(signal: AbortSignal): Promise<Discovery> {
  const accept = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
  const lists = await Promise.all(
    ["/api", "/apis"].map((path) => json<GroupList>(path, { accept, signal })),
  );
  const kinds = new Map<string, Kind>();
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
    hasHistory: kinds.has(`changes.${HISTORY_GROUP}`),
  };
}

export function listNamespaces(limit: number, signal: AbortSignal) {
  return json<{ metadata: { continue?: string }; items: { metadata: Metadata }[] }>(
    `/api/v1/namespaces?limit=${limit}`,
    { accept: acceptAs("PartialObjectMetadataList"), signal },
  );
}

export function kindId({ group, resource }: { group?: string; resource: string }): string {
  return group ? `${resource}.${group}` : resource;
}

export function kindOfOwner(kinds: Kind[], owner: Owner): Kind | undefined {
  const group = owner.apiVersion.includes("/") ? owner.apiVersion.split("/")[0] : "";
  return kinds.find((kind) => kind.group === group && kind.name === owner.kind);
}

/** Identifies an object within its kind. Names have no slashes. */
export function objectKey({ namespace, name }: { namespace?: string; name: string }): string {
  return namespace ? `${namespace}/${name}` : name;
}

export function parseObjectKey(key: string): { namespace: string; name: string } {
  const slash = key.indexOf("/");
  return { namespace: key.slice(0, Math.max(slash, 0)), name: key.slice(slash + 1) };
}

/** The path of a list, or with a name that of an object. With a moment, it leads into the past. */
export function pathOf(
  kind: Pick<Kind, "group" | "version" | "resource" | "namespaced">,
  { namespace, name, moment }: { namespace?: string; name?: string; moment?: string },
): string {
  const segments = [
    ...(kind.group ? ["apis", kind.group] : ["api"]),
    kind.version,
    ...(kind.namespaced && namespace ? ["namespaces", namespace] : []),
    kind.resource,
    ...(name ? [name] : []),
  ];
  const past = moment ? `${HISTORY_API}/moments/${encodeURIComponent(moment)}/objects` : "";
  return `${past}/${segments.map(encodeURIComponent).join("/")}`;
}

export function acceptAs(kind: "Table" | "PartialObjectMetadata" | "PartialObjectMetadataList") {
  return `application/json;as=${kind};g=meta.k8s.io;v=v1`;
}

export interface LabelSelector {
  matchLabels?: Record<string, string>;
  matchExpressions?: { key: string; operator: string; values?: string[] }[];
}

export function selectorText({ matchLabels = {}, matchExpressions = [] }: LabelSelector): string {
  const expressions = matchExpressions.map(({ key, operator, values = [] }) => {
    if (operator === "Exists") return key;
    return operator === "DoesNotExist"
      ? `!${key}`
      : `${key} ${operator.toLowerCase()} (${values.join()})`;
  });
  return [...Object.entries(matchLabels).map((label) => label.join("=")), ...expressions].join();
}
