import { type ComponentChildren, Fragment, h } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { focusGrid } from "./grid";
import { navigate } from "./navigation";

export function closePanel(): void {
  navigate({ open: "", tab: "" });
  focusGrid();
}

/** The details of a row, beside its table. It takes the focus when it opens. */
export function Panel(props: { kicker: string; title: string; children: ComponentChildren }) {
  const panel = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    // A panel also opens anew while the time slider is being moved.
    if (!(document.activeElement instanceof HTMLInputElement)) panel.current?.focus();
  }, []);
  return (
    <aside class="panel" aria-labelledby="panel-title" tabIndex={-1} ref={panel}>
      <header>
        <div>
          <p class="muted">{props.kicker}</p>
          <h2 id="panel-title">{props.title}</h2>
        </div>
        <button class="quiet" aria-label="Close" title="Close (Esc)" onClick={closePanel}>
          ✕
        </button>
      </header>
      {props.children}
    </aside>
  );
}

/** Names and values. Those without a value are left out. */
export function Facts({ facts }: { facts: [string, ComponentChildren][] }) {
  return (
    <dl class="facts">
      {facts
        .filter(([, value]) => value)
        .map(([name, value]) => (
          <Fragment key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </Fragment>
        ))}
    </dl>
  );
}
