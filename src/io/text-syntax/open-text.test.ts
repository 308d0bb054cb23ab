import { expect, it } from "vitest";
import { callRates } from "#tests/support/call-rates.ts";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const kindsOf = (text: string): string[] => [...sketchFrom(text).nodes.values()].map(({ kind }) => kind);

it.each(["2 reads, 1 write", "2 reads and 1 write"])("states both calls of the label “%s”", (label) => {
  const { design, warnings } = applyTextSyntax(`users 100/s -> api -> db: ${label}`);
  expect(warnings).toEqual([]);
  expect([...design.edges.values()].slice(1).map(({ settings }) => settings?.["operation"])).toEqual(["read", "write"]);
  expect(Object.values(callRates(design))).toEqual([100, 200, 100]);
});

it.each([
  ["Scan events kafka", "Scan events", 1],
  ["Inventory DB postgres", "inventory db", 1],
  ["Wait times redis", "Wait times", 1],
  ["Inventory DB postgres", '"Inventory DB"', 2],
  ["users postgres", "users", 2],
  ["orders postgres", "orders", 2],
  ["order service postgres", "order service", 2],
])("reads “%s” and then “%s” as %i components", (first, second, count) => {
  expect(sketchFrom(`${first}\n${second}`).nodes.size).toBe(count);
});

it.each(["Courier API external", "legacy cms (external, about 9 racks)"])("reads “%s” as a third party", (name) => {
  expect(kindsOf(`users 10/s -> api -> ${name}`).at(-1)).toBe("external-api");
});

it.each([
  ["nightly export every 24h -> postgres", "task-scheduler"],
  ["auditors 10/day -> postgres", "client"],
  ["loadgen 100/s -> postgres", "client"],
])("reads the sender in “%s” as a %s", (text, kind) => {
  expect(kindsOf(text)[0]).toBe(kind);
});

it.each([
  ["twilio, vonage, sendgrid", [50, 50, 100]],
  ["twilio 80%, vonage", [80, 20]],
  ["twilio: code, vonage: voice", [100, 100]],
])("divides messages only among interchangeable vendors in “%s”", (targets, expected) => {
  const design = sketchFrom(`users writes 100/s -> sms worker -> ${targets}`);
  expect(Object.values(callRates(design)).slice(1)).toEqual(expected);
});
