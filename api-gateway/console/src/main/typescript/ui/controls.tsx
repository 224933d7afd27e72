import { h } from "preact";
import { listNamespaces } from "../api/kinds";
import { hashOf, type Route } from "../model/route";
import { focusGrid } from "./grid";
import { useLoaded } from "./hooks";
import { amend, navigate } from "./navigation";

/** Choices among views. Each has an address, so they are links. The first is the default. */
export function Tabs(props: {
  label: string;
  route: Route;
  field: "tab" | "view";
  names: string[];
}) {
  const { route, field, names } = props;
  const current = names.find((name) => name.toLowerCase() === route[field]) ?? names[0];
  const others = field === "view" ? { open: "", tab: "", filter: "", sort: "" } : {};
  return (
    <nav class="tabs" aria-label={props.label}>
      {names.map((name) => (
        <a
          href={hashOf({ ...route, ...others, [field]: name.toLowerCase() })}
          aria-current={name === current}
        >
          {name}
        </a>
      ))}
    </nav>
  );
}

/**
 * A choice among the namespaces, or a text field if they are many or may not be listed. With
 * `single` it does not offer all of them, and a choice leads to the first page of rows.
 */
export function NamespaceSelect(props: { value: string; disabled: boolean; single?: boolean }) {
  const { value, disabled, single } = props;
  const { value: list, error } = useLoaded("namespaces", (signal) => listNamespaces(500, signal), {
    everyMillis: 10_000,
  });
  const names = new Set([...(list?.items ?? []).map(({ metadata }) => metadata.name), value]);
  const choose = (namespace: string) =>
    navigate({ namespace, open: "", tab: "", ...(single && { from: "" }) });
  return (
    <label>
      Namespace
      {list?.metadata.continue || error?.transient === false ? (
        <input
          key={value}
          defaultValue={value}
          placeholder={single ? "default" : "All namespaces"}
          disabled={disabled}
          onChange={(event) => choose(event.currentTarget.value.trim())}
        />
      ) : (
        <select
          value={disabled ? "" : value}
          disabled={disabled}
          onChange={(event) => choose(event.currentTarget.value)}
        >
          {!single && <option value="">All namespaces</option>}
          {[...names].filter(Boolean).map((name) => (
            <option key={name} value={name}>
              {name}
            </option>
          ))}
        </select>
      )}
    </label>
  );
}

export function FilterInput({ value, example }: { value: string; example: string }) {
  return (
    <input
      id="filter"
      type="search"
      aria-label="Filter"
      placeholder={`Filter, as in: ${example}`}
      autocomplete="off"
      spellcheck={false}
      value={value}
      onInput={(event) => amend({ filter: event.currentTarget.value })}
      onKeyDown={(event) => {
        if (event.key !== "Enter" && event.key !== "ArrowDown") return;
        event.preventDefault();
        focusGrid();
      }}
    />
  );
}

export function Toggle(props: { label: string; route: Route; field: "wide" | "noise" }) {
  return (
    <label>
      <input
        type="checkbox"
        checked={props.route[props.field] !== ""}
        onChange={(event) => amend({ [props.field]: event.currentTarget.checked ? "1" : "" })}
      />
      {props.label}
    </label>
  );
}
