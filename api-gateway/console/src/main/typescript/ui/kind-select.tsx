import { h } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import type { Kind } from "../api/kinds";
import { filtered } from "../model/rows";
import { navigate } from "./navigation";

const ALL = { id: "", name: "All kinds", group: "", resource: "", shortNames: [] };

type Choice = Pick<Kind, keyof typeof ALL>;

/** Without a `value`, all kinds are selected, which only `optional` offers. */
export function KindSelect(props: { kinds: Kind[]; value: string; optional?: boolean }) {
  // Undefined while the list is closed.
  const [typed, setTyped] = useState<string>();
  const [cursor, setCursor] = useState(0);
  const all = props.optional ? [ALL, ...props.kinds] : props.kinds;
  const chosen = all.find(({ id }) => id === props.value)?.name ?? props.value;
  const open = typed !== undefined;
  const matches = open ? matching(all, typed) : [];
  useLayoutEffect(() => {
    document.getElementById(`kind-${cursor}`)?.scrollIntoView({ block: "nearest" });
  }, [cursor, typed]);

  function search(text: string) {
    setTyped(text);
    setCursor(0);
  }

  function choose({ id }: Choice) {
    setTyped(undefined);
    navigate({ kind: id, name: "", sort: "", open: "", tab: "" });
  }

  function onKeyDown(event: KeyboardEvent) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step && !open) search("");
    else if (step) setCursor(Math.max(0, Math.min(matches.length - 1, cursor + step)));
    else if (event.key === "Enter" && matches[cursor]) choose(matches[cursor]);
    else if (event.key === "Escape") setTyped(undefined);
    else return;
    event.preventDefault();
  }

  return (
    <div class="kinds">
      <label>
        Kind
        <input
          role="combobox"
          aria-controls="kinds"
          aria-expanded={open}
          aria-autocomplete="list"
          aria-activedescendant={matches[cursor] && `kind-${cursor}`}
          autocomplete="off"
          spellcheck={false}
          placeholder={`Search ${props.kinds.length} kinds`}
          value={typed ?? chosen}
          onClick={() => search(typed ?? "")}
          onBeforeInput={(event) => {
            if (!open) event.currentTarget.select();
          }}
          onInput={(event) => search(event.currentTarget.value)}
          onBlur={() => setTyped(undefined)}
          onKeyDown={onKeyDown}
        />
      </label>
      {open && (
        // A click must leave the focus in the field, or the list would close before it.
        <ul id="kinds" role="listbox" tabIndex={-1} onMouseDown={(event) => event.preventDefault()}>
          {matches.map((kind, index) => (
            <li
              id={`kind-${index}`}
              role="option"
              aria-selected={index === cursor}
              onClick={() => choose(kind)}
            >
              {kind.name} <span class="muted">{kind.group}</span>
            </li>
          ))}
          {matches.length === 0 && <li class="muted">No kind matches</li>}
        </ul>
      )}
    </div>
  );
}

/** A kind with exactly that name comes first, then those whose name begins with it. */
function matching(kinds: Choice[], typed: string): Choice[] {
  const word = typed.trim().toLowerCase();
  const ranked = kinds.map((kind) => {
    const names = [kind.name.toLowerCase(), kind.resource, kind.id, ...kind.shortNames];
    const rank = names.includes(word) ? 0 : names.some((name) => name.startsWith(word)) ? 1 : 2;
    return { ...kind, rank, text: names.join(" ") };
  });
  return filtered(ranked, typed).sort((a, b) => a.rank - b.rank);
}
