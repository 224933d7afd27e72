import assert from "node:assert/strict";
import { execSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const read = (path: string) => readFileSync(path, "utf8");
const manifest = JSON.parse(read("package.json")) as { dependencies: Record<string, string> };

test("the committed bundle is that of the sources", () => {
  const fresh = execSync("npm run --silent bundle", { encoding: "utf8" });
  const committed = read("src/main/resources/io/leme/console/console.js");
  assert.ok(fresh === committed, "console.js is stale: run `npm run build`");
});

test("Maven ships the versions of the libraries that the sources are checked against", () => {
  const properties = read("pom.xml").matchAll(/<(\w+)\.version>([^<]*)</g);
  const shipped = Object.fromEntries(
    [...properties].map(([, name = "", version]) => [name, version]),
  );
  assert.deepEqual(shipped, manifest.dependencies);
});

test("the lock file names no registry", () => {
  assert.ok(!read("package-lock.json").includes('"resolved"'));
});
