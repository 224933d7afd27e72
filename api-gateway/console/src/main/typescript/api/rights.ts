import { json, session } from "./client";
import { type Kind, listNamespaces } from "./kinds";

const MAX_LISTED_NAMESPACES = 20;

type Resource = Pick<Kind, "group" | "resource">;

type Rule = Partial<Record<"verbs" | "apiGroups" | "resources" | "resourceNames", string[]>>;

/**
 * Finds the first of the kinds that the user may list, and where. Without a chosen namespace it
 * tries the likely ones, because no request tells in which namespaces a user has rights.
 */
export async function findListable<K extends Resource>(
  kinds: K[],
  chosen: string,
  signal: AbortSignal,
) {
  const namespaces = chosen ? [chosen] : await likelyNamespaces(signal);
  const rules = await Promise.all(namespaces.map((each) => rulesIn(each, signal)));
  for (const kind of kinds) {
    const namespace = namespaces.find((_, i) => rules[i]?.some((rule) => allowsList(rule, kind)));
    if (namespace) return { kind, namespace };
  }
  return null;
}

async function likelyNamespaces(signal: AbortSignal): Promise<string[]> {
  const list = await listNamespaces(MAX_LISTED_NAMESPACES, signal).catch(() => undefined);
  return [
    // `leme console` puts the namespace of the kubeconfig's context into its link.
    new URLSearchParams(location.search).get("namespace") ?? "",
    /^system:serviceaccount:([^:]+):/.exec(session.value?.user ?? "")?.[1] ?? "",
    "default",
    ...(list?.items ?? []).map(({ metadata }) => metadata.name),
  ].filter(Boolean);
}

async function rulesIn(namespace: string, signal: AbortSignal) {
  const apiVersion = "authorization.k8s.io/v1";
  const body = JSON.stringify({ apiVersion, kind: "SelfSubjectRulesReview", spec: { namespace } });
  const { status } = await json<{ status: { resourceRules: Rule[] | null } }>(
    `/apis/${apiVersion}/selfsubjectrulesreviews`,
    { method: "POST", body, signal },
  );
  return status.resourceRules;
}

function allowsList({ verbs, apiGroups, resources, resourceNames }: Rule, kind: Resource): boolean {
  const has = (name: string, names: string[] = []) => names.includes(name) || names.includes("*");
  const matches = has("list", verbs) && has(kind.group, apiGroups) && has(kind.resource, resources);
  return matches && !resourceNames?.length;
}
