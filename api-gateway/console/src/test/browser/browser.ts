import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { type Browser, chromium, type Locator, type Page } from "playwright-core";

/** Long enough for a machine that stalls. A test that passes never waits it out. */
const TIMEOUT_MILLIS = 60_000;

/** `CHROMIUM` in the environment replaces the `chromium` of the PATH. */
export function startBrowser(): Promise<Browser> {
  const onPath = (process.env.PATH ?? "").split(delimiter).map((each) => join(each, "chromium"));
  const executablePath = process.env.CHROMIUM ?? onPath.find(existsSync);
  assert.ok(executablePath, "chromium is not on the PATH, and CHROMIUM is not set");
  const args = [
    "--disable-gpu",
    "--disable-quic",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--no-first-run",
    "--no-proxy-server",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1",
  ];
  return chromium.launch({ executablePath, args });
}

/**
 * Opens a tab that shares nothing with others. It adds to `problems` each request to another origin,
 * each violation of the security policy, each exception and each error in the browser's log.
 */
export async function openTab(browser: Browser, origin: string, problems: string[]): Promise<Page> {
  const viewport = { width: 1280, height: 720 };
  const context = await browser.newContext({
    viewport,
    ignoreHTTPSErrors: true,
    colorScheme: "light",
  });
  context.setDefaultTimeout(TIMEOUT_MILLIS);
  const page = await context.newPage();
  page.on("request", (request) => {
    if (new URL(request.url()).origin !== origin) problems.push(`request to ${request.url()}`);
  });
  page.on("pageerror", (error) => problems.push(error.stack ?? error.message));
  page.on("console", (message) => {
    if (message.type() === "error") problems.push(`${message.text()} ${message.location().url}`);
  });
  await page.addInitScript(() => {
    addEventListener("securitypolicyviolation", (event) => {
      console.error(`violation of ${event.violatedDirective}`);
    });
  });
  return page;
}

/** Presses Tab until the element has the focus, which shows that the keyboard reaches it. */
export async function tabTo(target: Locator): Promise<void> {
  await target.waitFor();
  for (let presses = 0; presses < 40; presses++) {
    if (await target.evaluate((element) => element === document.activeElement)) return;
    await target.page().keyboard.press("Tab");
  }
  assert.fail(`Tab does not reach ${target.toString()}`);
}

/** Uses a link or a button by keyboard. */
export async function activate(target: Locator): Promise<void> {
  await tabTo(target);
  await target.page().keyboard.press("Enter");
}

/** With a folder in `SCREENSHOTS`, the tests write pictures there. */
export const screenshots = process.env.SCREENSHOTS;

export async function screenshot(page: Page, name: string): Promise<void> {
  if (screenshots) await page.screenshot({ path: `${screenshots}/console-${name}.png` });
}

/** The browser logs each failed request. This takes out those that a test has caused. */
export function expectFailures(problems: string[], pattern: RegExp): void {
  problems.push(...problems.splice(0).filter((problem) => !pattern.test(problem)));
}
