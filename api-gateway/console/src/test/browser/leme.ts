import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { text } from "node:stream/consumers";

const OPTIONS =
  "--nodes 3 --in-memory --exit-on-stdin-close --gateway-port 0 --client-port 0 --peer-port 0";

/** A running `leme up`, and its administrator's client of the API. */
export interface Leme {
  link: string;
  origin: string;
  log: () => string;
  call: (method: string, path: string, body?: unknown) => Promise<string>;
  stop: () => Promise<void>;
}

/** `LEME_UP` in the environment replaces the command `./leme up`, which runs in the source tree. */
export async function startLeme(): Promise<Leme> {
  const command = `exec ${process.env.LEME_UP ?? "./leme up"} ${OPTIONS}`;
  const child = spawn(command, { shell: true, cwd: "../.." });
  const ended = once(child, "close");
  let log = "";
  const ready = new Promise<void>((resolve) => {
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding("utf8").on("data", (chunk: string) => {
        log += chunk;
        if (log.includes("Stop with Ctrl-C")) resolve();
      });
    }
  });
  await Promise.race([ready, ended.then(() => assert.fail(`leme up has ended:\n${log}`))]);
  const link = valueOf("console ", log);
  const { origin } = new URL(link);
  const kubeconfig = readFileSync(valueOf("kubeconfig ", log), "utf8");
  const ca = Buffer.from(valueOf("certificate-authority-data:", kubeconfig), "base64");
  return {
    link,
    origin,
    log: () => log,
    async call(method, path, body) {
      const headers = {
        Authorization: `Bearer ${valueOf("token:", kubeconfig)}`,
        "Content-Type": `application/${method === "PATCH" ? "strategic-merge-patch+" : ""}json`,
        "User-Agent": "deploy-script/1.0",
      };
      // An ordinary client: it trusts the cluster's authority alone.
      const sent = request(origin + path, { method, headers, ca, family: 4, agent: false });
      sent.end(typeof body === "string" ? body : JSON.stringify(body));
      const [response] = (await once(sent, "response")) as [IncomingMessage];
      const answer = await text(response);
      assert.ok((response.statusCode ?? 500) < 300, `${method} ${path}: ${answer}`);
      return answer;
    },
    async stop() {
      child.stdin.end();
      await ended;
    },
  };
}

function valueOf(label: string, lines: string): string {
  const value = new RegExp(`^ +${label} +(.+)$`, "m").exec(lines)?.[1];
  assert.ok(value, `no line starts with ${label}`);
  return value;
}
