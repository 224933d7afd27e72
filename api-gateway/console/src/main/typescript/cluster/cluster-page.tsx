import { Fragment, h } from "preact";
import type { Discovery } from "../api/kinds";
import type { Route } from "../model/route";
import { FilterInput, NamespaceSelect, Toggle } from "../ui/controls";
import { KindSelect } from "../ui/kind-select";
import { ObjectTable } from "./object-table";

export const DEFAULT_KIND = "pods";

export function ClusterPage({ route, discovery }: { route: Route; discovery: Discovery }) {
  return (
    <>
      <ObjectToolbar route={route} discovery={discovery} />
      <ObjectTable route={route} discovery={discovery} id={route.kind || DEFAULT_KIND} moment="" />
    </>
  );
}

export function ObjectToolbar({ route, discovery }: { route: Route; discovery: Discovery }) {
  const id = route.kind || DEFAULT_KIND;
  const kind = discovery.kinds.find((each) => each.id === id);
  return (
    <div class="toolbar">
      <KindSelect kinds={discovery.kinds} value={id} />
      <NamespaceSelect value={route.namespace} disabled={kind?.namespaced === false} />
      <FilterInput value={route.filter} example="app=web !running" />
      <Toggle label="All columns" route={route} field="wide" />
    </div>
  );
}
