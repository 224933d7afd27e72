import assert from "node:assert/strict";
import { after, afterEach } from "node:test";
import { openTab, startBrowser } from "./browser";
import { startLeme } from "./leme";

export const [leme, browser] = await Promise.all([startLeme(), startBrowser()]);
export const problems: string[] = [];
export const page = await openTab(browser, leme.origin, problems);
export const panel = page.getByRole("complementary");
export const row = (text: string | RegExp) => page.getByRole("row").filter({ hasText: text });
export const open = (route: string) => page.goto(`${leme.origin}/console/#/${route}`);

afterEach(() => assert.deepEqual(problems.splice(0), []));
after(() => Promise.all([browser.close(), leme.stop()]));

export async function filterBy(text: string): Promise<void> {
  await page.getByRole("searchbox").waitFor();
  await page.keyboard.press("/");
  await page.keyboard.type(text);
}

export function deployment(name: string, replicas: number) {
  const labels = { app: name };
  const containers = [{ name, image: `shop/${name}:1.4` }];
  const template = { metadata: { labels }, spec: { containers } };
  const strategy = { type: "Recreate" };
  return {
    metadata: { name },
    spec: { replicas, strategy, selector: { matchLabels: labels }, template },
  };
}
