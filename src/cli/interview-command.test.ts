import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { type EvaluateOptions, evaluateFile } from "./interview-command.ts";

const folder = mkdtempSync(join(tmpdir(), "plimsoll-judge-"));
afterAll(() => rmSync(folder, { recursive: true }));

async function judge(options: EvaluateOptions, blocks = ""): Promise<readonly [exitCode: number, output: string]> {
  const file = join(folder, "answer.txt");
  writeFileSync(file, `users -> lb -> api -> redis, cassandra\n${blocks}`);
  let output = "";
  const exitCode = await evaluateFile(file, { question: "url-shortener", level: "mid", ...options }, (text) => {
    output += text;
  });
  return [exitCode, output];
}

test("interview judge lists the paths and roles that it assumed for a text file", async () => {
  const [exitCode, output] = await judge({ check: true });
  expect(output).toMatch(/^assumed +Path of "Follow a link": Users, Load balancer, API, Redis, Cassandra$/m);
  expect(output).toMatch(/^assumed +Role "link store": Cassandra$/m);
  expect(output).toMatch(/^MISSED +Clicks are counted asynchronously\. .*Publish each click/m);
  expect(exitCode).toBe(1);
});

test("interview judge --json adds roles and paths to each condition's released fields", async () => {
  const [, output] = await judge({ json: true });
  expect(JSON.parse(output)).toContainEqual(
    expect.objectContaining({
      ...{ id: "cached", dimension: "data", from: "mid", holds: true, at: ["redirect", "cassandra"] },
      says: expect.any(String),
      found: expect.any(String),
      roles: [expect.objectContaining({ id: "link-store", nodes: ["cassandra"] })],
      paths: [expect.objectContaining({ journey: "redirect" })],
    }),
  );
});

test("interview judge names a journey block that it can't use", async () => {
  const blocks = ["Follow a link", "Audit"].map((name) => `journey ${name}: reads 5/s { users -> api }`);
  const [, output] = await judge({}, blocks.join("\n"));
  expect(output.match(/\w+(?= matches no journey)/g)).toEqual(["Audit"]);
});
