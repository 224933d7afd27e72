import { Fragment, h } from "preact";
import { getMoment, type Selection } from "../api/history";
import type { Discovery } from "../api/kinds";
import { DEFAULT_KIND, ObjectToolbar } from "../cluster/cluster-page";
import { ObjectTable } from "../cluster/object-table";
import type { Route } from "../model/route";
import { FilterInput, NamespaceSelect, Tabs, Toggle } from "../ui/controls";
import { useLoaded } from "../ui/hooks";
import { KindSelect } from "../ui/kind-select";
import { navigate } from "../ui/navigation";
import { Notice, Pending } from "../ui/notices";
import { ChangesView } from "./changes-view";
import { CompareView } from "./compare-view";
import { MomentPicker } from "./moment-picker";

interface Props {
  route: Route;
  discovery: Discovery;
}

export function HistoryPage(props: Props) {
  if (props.discovery.hasHistory) return <HistoryViews {...props} />;
  return (
    <Notice title="This gateway keeps no history">
      Start it with <code>--history-retention</code>, such as <code>24h,1GiB</code>.
    </Notice>
  );
}

function HistoryViews({ route, discovery }: Props) {
  const now = useLoaded("now", (signal) => getMoment("now", signal), { everyMillis: 2000 });
  if (!now.value) return <Pending error={now.error} />;
  const range = { oldest: now.value.oldest, newest: now.value };
  const comparing = route.view === "compare";
  return (
    <>
      <div class="moments">
        <Tabs label="Views" route={route} field="view" names={["Changes", "Objects", "Compare"]} />
        <div class="pickers">
          {comparing && <MomentPicker label="From" field="from" value={route.from} {...range} />}
          <MomentPicker
            label={comparing ? "To" : "Moment"}
            field="at"
            value={route.at}
            {...range}
          />
        </div>
      </div>
      <View route={route} discovery={discovery} />
    </>
  );
}

function View({ route, discovery }: Props) {
  if (route.view === "objects") {
    const id = route.kind || DEFAULT_KIND;
    return (
      <>
        <ObjectToolbar route={route} discovery={discovery} />
        <ObjectTable route={route} discovery={discovery} id={id} moment={route.at} />
      </>
    );
  }
  // The history also has kinds that are no longer served.
  const [resource = "", ...group] = route.kind.split(".");
  const served = discovery.kinds.find(({ id }) => id === route.kind);
  const kind =
    served ?? (resource ? { resource, group: group.join("."), namespaced: true } : undefined);
  const selection: Selection = { kind, namespace: route.namespace, name: route.name };
  const Rows = route.view === "compare" ? CompareView : ChangesView;
  return (
    <>
      <div class="toolbar">
        <KindSelect kinds={discovery.kinds} value={route.kind} optional />
        <NamespaceSelect value={route.namespace} disabled={kind?.namespaced === false} />
        {route.name && (
          <button class="chip" title="Show all names" onClick={() => navigate({ name: "" })}>
            {route.name} ✕
          </button>
        )}
        <FilterInput
          value={route.filter}
          example={Rows === CompareView ? "deployment image" : "image !system:"}
        />
        <Toggle
          label={Rows === CompareView ? "Events" : "Heartbeats and events"}
          route={route}
          field="noise"
        />
      </div>
      <Rows route={route} selection={selection} />
    </>
  );
}
