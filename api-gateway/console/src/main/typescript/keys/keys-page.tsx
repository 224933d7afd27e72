import { type ComponentChildren, Fragment, h } from "preact";
import { type KeyChange, type KeyPage, type KeyRow, storeRequest } from "../api/keys";
import { ChangeTime, ChangeType } from "../history/change-parts";
import { hashOf, type Route } from "../model/route";
import { countOf } from "../model/units";
import { Tabs } from "../ui/controls";
import { Footer } from "../ui/footer";
import { focusGrid, Grid, type GridColumn } from "../ui/grid";
import { type Loaded, useLoaded } from "../ui/hooks";
import { navigate } from "../ui/navigation";
import { Notice, Pending, Status } from "../ui/notices";
import { KeyAuthor, KeyPanel } from "./key-panel";

/** Rarely, because a page may cost the store a hundred calls. */
const REFRESH = { everyMillis: 10_000 };

export function KeysPage({ route }: { route: Route }) {
  const { view, prefix } = route;
  return (
    <>
      <div class="toolbar">
        <Tabs
          label="Views"
          route={{ ...route, from: "", at: "" }}
          field="view"
          names={["Present", "Changes", "Deletions"]}
        />
        <PrefixInput prefix={prefix} />
      </div>
      {view === "changes" || view === "deletions" ? (
        <Changes route={route} view={view} />
      ) : (
        <Present route={route} />
      )}
    </>
  );
}

export function PrefixInput({ prefix }: { prefix: string }) {
  return (
    <>
      <button aria-disabled={!prefix} onClick={() => enter(prefix.replace(/(^\/)?[^/]*\/?$/, ""))}>
        Up
      </button>
      <input
        key={prefix}
        id="filter"
        type="search"
        aria-label="Prefix"
        placeholder="Type a prefix, and press Enter"
        autocomplete="off"
        spellcheck={false}
        defaultValue={prefix}
        onKeyDown={(event) => {
          if (event.key === "Enter") enter(event.currentTarget.value);
        }}
      />
    </>
  );
}

function enter(prefix: string): void {
  navigate({ prefix, from: "", open: "", at: "" });
  focusGrid();
}

function Present({ route }: { route: Route }) {
  const { prefix, from } = route;
  // The row of a key that is opened should agree with its panel.
  const loaded = useLoaded(...storeRequest("keys", { prefix, from }), {
    ...REFRESH,
    version: route.open,
  });
  return (
    <KeyTable<KeyRow>
      route={route}
      label="Keys"
      loaded={loaded}
      columns={[
        {
          title: "Key",
          width: "minmax(220px, 1fr)",
          cell: ({ key }) => <KeyName name={key} prefix={prefix} />,
        },
        {
          title: "Contains",
          width: "130px",
          cell: ({ count }) => count !== undefined && countOf(count, "key"),
        },
        { title: "Version", width: "90px", cell: ({ version }) => version },
        { title: "Revision", width: "110px", cell: ({ revision }) => revision },
      ]}
      open={route.open}
      panel={route.open && <KeyPanel key={route.open} route={route} />}
      onOpen={({ key, count }) =>
        count === undefined ? navigate({ open: key, at: "" }) : enter(key)
      }
      total={loaded.value && countOf(loaded.value.count, "key")}
    />
  );
}

function Changes({ route, view }: { route: Route; view: "changes" | "deletions" }) {
  const { prefix, from } = route;
  const { value, error } = useLoaded(...storeRequest(view, { prefix, from }), from ? {} : REFRESH);
  const items = value?.items.map((change) => ({ key: change.position, change })) ?? [];
  return (
    <KeyTable<{ key: string; change: KeyChange }>
      route={route}
      label={view === "changes" ? "Changes" : "Deletions"}
      loaded={{ value: value && { ...value, items }, error }}
      columns={[
        { title: "Time", width: "160px", cell: ({ change }) => <ChangeTime change={change} /> },
        {
          title: "Change",
          width: "104px",
          cell: ({ change }) => <ChangeType type={change.type} />,
        },
        {
          title: "Key",
          width: "minmax(220px, 3fr)",
          cell: ({ change }) => <KeyName name={change.key} prefix={prefix} />,
        },
        {
          title: "By",
          width: "minmax(130px, 1fr)",
          cell: ({ change }) => <KeyAuthor change={change} />,
        },
      ]}
      open={route.open && route.at}
      panel={route.open && <KeyPanel key={route.open} route={route} />}
      onOpen={({ change }) => navigate({ open: change.key, at: change.position })}
    />
  );
}

export function KeyName({ name, prefix }: { name: string; prefix: string }) {
  const shared = name.startsWith(prefix) ? prefix : "";
  return (
    <span title={name}>
      <span class="muted">{shared}</span>
      <span class="name">{name.slice(shared.length)}</span>
    </span>
  );
}

export function KeyTable<T extends { key: string }>(props: {
  route: Route;
  label: string;
  loaded: Loaded<KeyPage<T>>;
  columns: GridColumn<T>[];
  open: string;
  onOpen: (row: T) => void;
  total?: string;
  /** Below the notice that there are no rows. */
  hint?: string;
  panel: ComponentChildren;
}) {
  const { route, label } = props;
  const { value, error } = props.loaded;
  return (
    <>
      <div class="split">
        <Grid
          {...props}
          rows={value?.items ?? []}
          query={[label, route.namespace, route.prefix, route.from].join(" ")}
        >
          {value ? (
            <Notice title={`No ${label.toLowerCase()}`}>
              {props.hint ?? (value.next && "The next page searches older changes.")}
            </Notice>
          ) : (
            <Pending error={error} />
          )}
        </Grid>
        {props.panel}
      </div>
      <Footer>
        {value && error && <Status tone="bad">Out of date: {error.message}</Status>}
        {props.total && <span id="count">{props.total}</span>}
        {value?.partial && <Status tone="warn">Only the keys that you may read</Status>}
        {route.from && <a href={hashOf({ ...route, from: "" })}>First page</a>}
        {value?.next && <a href={hashOf({ ...route, from: value.next })}>Next page</a>}
      </Footer>
    </>
  );
}
