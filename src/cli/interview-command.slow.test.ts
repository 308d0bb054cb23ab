import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { createQuestion, type EvaluateOptions, evaluateFile } from "./interview-command.ts";

const folder = mkdtempSync(join(tmpdir(), "plimsoll-judge-"));
afterAll(() => rmSync(folder, { recursive: true }));

async function judge(options: EvaluateOptions, blocks = ""): Promise<readonly [exitCode: number, output: string]> {
  const file = join(folder, "answer.txt");
  writeFileSync(file, `users -> lb -> link api -> redis, cassandra\n${blocks}`);
  let output = "";
  const exitCode = await evaluateFile(file, { question: "url-shortener", level: "mid", ...options }, (text) => {
    output += text;
  });
  return [exitCode, output];
}

test("interview judge lists the paths and roles that it assumed for a text file", async () => {
  const [exitCode, output] = await judge({ check: true });
  expect(output).toMatch(/^assumed +Route of “Follow a link”: Users, Load balancer, Link API, Redis, Cassandra$/m);
  expect(output).toMatch(/^assumed +The links live in: Cassandra \(suggested\)$/m);
  expect(output).toMatch(/^MISSED +Clicks are counted asynchronously\. .*Publish each click/m);
  expect(exitCode).toBe(1);
});

test("interview judge --json gives each condition its roles and paths", async () => {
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

test("a question made from a design requires its data and third parties", async () => {
  const [file, question] = [join(folder, "pharmacy.txt"), join(folder, "pharmacy.json")];
  const services = `patients -> lb -> catalog service, order service, tracking service
couriers -> lb2 (load balancer) -> location service
tracking service -> orders db (dynamodb)
order service -> orders db
`;
  writeFileSync(
    file,
    `${services}journey Browse medicines: reads 60/s { patients -> catalog service -> catalog db }
journey Place order: writes 8/s { patients -> order service -> orders db, stripe }
journey Update location: writes 30/s { couriers -> location service -> location cache }
journey Track delivery: reads 15/s { patients -> tracking service -> location cache, orders db }`,
  );
  await createQuestion(file, question, false);
  async function findMisses(sketch: string, level: "mid" | "staff" = "mid"): Promise<readonly unknown[]> {
    writeFileSync(file, services + sketch);
    const rows: { id: string; holds: boolean }[] = [];
    const exitCode = await evaluateFile(file, { question, level, check: true, json: true }, (text) =>
      rows.push(...JSON.parse(text)),
    );
    return [exitCode, ...rows.flatMap(({ id, holds }) => (holds ? [] : id))];
  }
  const unread =
    "catalog service -> mysql with a standby\norder service -> adyen\nlocation service -> locations (cassandra)\n";
  const good = `${unread}tracking service -> locations`;
  expect(await findMisses(good)).toEqual([0]);
  expect(await findMisses(`${good}\npatients -> lb: 5k/s per user`)).toEqual([1]);
  expect(await findMisses(good, "staff")).toEqual([0]);
  expect(await findMisses(unread)).toEqual([1, "answered-track-delivery"]);
  expect(await findMisses("")).toEqual([
    1,
    "payment-provider-1",
    "answered-browse-medicines",
    "answered-track-delivery",
  ]);
});
