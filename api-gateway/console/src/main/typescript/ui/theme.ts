import { Observable } from "../model/observable";

type Theme = "light" | "dark";

const STORAGE_KEY = "leme.theme";
const prefersDark = matchMedia("(prefers-color-scheme: dark)");

export const theme = new Observable<Theme>("light");

function systemTheme(): Theme {
  return prefersDark.matches ? "dark" : "light";
}

function applyTheme(): void {
  const chosen = localStorage.getItem(STORAGE_KEY);
  const current = chosen === "light" || chosen === "dark" ? chosen : systemTheme();
  document.documentElement.style.colorScheme = current;
  theme.set(current);
}

export function followTheme(): void {
  applyTheme();
  prefersDark.addEventListener("change", applyTheme);
}

/** A switch to the system's theme goes back to following the system. */
export function switchTheme(): void {
  const other = theme.value === "dark" ? "light" : "dark";
  if (other === systemTheme()) localStorage.removeItem(STORAGE_KEY);
  else localStorage.setItem(STORAGE_KEY, other);
  applyTheme();
}
