import { type ComponentChildren, h } from "preact";
import { PAGES } from "../model/route";

const KEYS = [
  ["/", "filter"],
  ["↑ ↓", "move"],
  ["Enter", "open"],
  ["Esc", "close"],
  [PAGES.map((_, index) => index + 1).join(" "), "pages"],
];

/** The line below a table: what it holds, and the keys that work in it. */
export function Footer({ children }: { children: ComponentChildren }) {
  return (
    <footer>
      {children}
      <span class="keys">
        {KEYS.map(([key, action]) => (
          <span>
            <kbd>{key}</kbd> {action}
          </span>
        ))}
      </span>
    </footer>
  );
}
