import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { shopFile } from "#tests/models/calibration/fixtures.ts";
import { analyze } from "./analyze-command.ts";
import { calibrateFile, printReadings } from "./calibrate-command.ts";

const folder = mkdtempSync(join(tmpdir(), "plimsoll-calibrate-"));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

function writeResult(name: string, isSuccess: boolean): string {
  const rows = Array.from(
    { length: 200 },
    (_, index) => `${1_700_000_000_000 + index * 50},${20 + (index % 21)},buy,${isSuccess}`,
  );
  return write(name, ["timeStamp,elapsed,label,success", ...rows].join("\n"));
}

const design = write("shop.plimsoll.json", JSON.stringify(shopFile()));

test("writes a design whose analysis matches the load test, without the result's folder", async () => {
  const [result, out] = [writeResult("run.jtl", true), join(folder, "calibrated.plimsoll.json")];
  const printed: string[] = [];
  const print = (text: string) => void printed.push(text);
  printReadings([result], false, print);
  expect(printed.pop()).toMatch(/JMeter.*All requests +200 /s);
  expect(await calibrateFile(design, [result], { out, check: true }, print)).toBe(0);
  expect(printed.pop()).toContain("journey browse by adjusting api");
  expect(readFileSync(out, "utf8")).toContain('"source": "JMeter: run.jtl"');
  await analyze(out, { load: 1, all: true }, print);
  expect(printed.pop()).toMatch(/Predicted and measured.* p50 +29\sms +2[89]/s);
});

test("fails the check if the result supports no fit", async () => {
  expect(await calibrateFile(design, [writeResult("errors.jtl", false)], { check: true }, () => {})).toBe(1);
});

test("fails the check of a good fit if input is unread, and lists that input", async () => {
  const file = JSON.parse(readFileSync(design, "utf8"));
  file.nodes[0].unreadSources = ["modules/db"];
  const path = write("unread.plimsoll.json", JSON.stringify(file));
  const printed: string[] = [];
  const print = (text: string) => void printed.push(text);
  expect(await calibrateFile(path, [writeResult("run.jtl", true)], { check: true, json: true }, print)).toBe(1);
  expect(JSON.parse(printed.join("")).unread).toEqual({ sources: ["modules/db"], rates: [] });
});

test("keeps the comments of a file that it calibrates in place", async () => {
  const text = JSON.stringify(shopFile(), null, 2).replace('"id": "api",', "$& // owned by checkout");
  const out = write("commented.plimsoll.json", `// Reviewed\n${text}`);
  await calibrateFile(out, [writeResult("run.jtl", true)], { out, force: true }, () => {});
  expect(readFileSync(out, "utf8")).toMatch(/^\/\/ Reviewed.*JMeter: run\.jtl.*"api", \/\/ owned by checkout/s);
  expect(await calibrateFile(out, [], { check: true }, () => {})).toBe(0);
});
