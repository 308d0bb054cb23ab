import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { nameEntries } from "#src/core/component-api/names/name-table.ts";
import { setRate } from "#src/core/design/commands/journey-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { keyBy } from "#src/core/util/collections.ts";
import { callRates } from "#tests/support/call-rates.ts";
import { PaletteDrawing } from "#tests/support/editor/palette-drawing.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const usualKinds: Readonly<Record<string, string>> = {
  Users: "client",
  Gateway: "api-gateway",
  Orders: "service",
  Audit: "service",
  "Orders DB": "relational-database",
  "Own DB": "relational-database",
  "Task queue": "queue",
  Mailer: "worker",
};

/** In each sketch, X is the component with the name under test. */
const sketches = {
  routed: ["Users -> Gateway -> Orders, X", "Orders -> Orders DB", "X -> Own DB"],
  called: ["Users -> Orders -> X, Orders DB"],
  broker: ["Users -> Orders -> Orders DB, X", "X -> Audit, Mailer"],
  consumer: ["Users -> Orders -> Orders DB, Task queue", "Task queue -> X -> Own DB"],
};

function draw(chains: readonly string[], kind: string, name: string): PaletteDrawing {
  const drawing = new PaletteDrawing();
  for (const each of new Set(chains.flatMap((chain) => chain.split(/ -> |, /))))
    drawing.add({ kind: usualKinds[each] ?? kind }, each === "X" ? name : each);
  for (const chain of chains) drawing.connect(chain.replace("X", name));
  drawing.session.run("Rate", setRate, { source: drawing.id("Users"), ratePerSecond: 1000 });
  return drawing;
}

/** Both designs have their connections in the same order. */
const ratesOf = (design: Design): string => Object.values(callRates(design)).join(", ");

/** Returns a noun and a product, where the name table has them, for each type with one of these roles. */
function namesFor(...roles: readonly string[]): readonly string[] {
  const entries = nameEntries.filter(
    ({ kind, nameClass, scope, isTranslation }) =>
      roles.includes(catalog.get(kind)?.role ?? "") &&
      (nameClass === "noun" || nameClass === "product") &&
      scope === "last-word" &&
      !isTranslation,
  );
  const samples = keyBy(entries, ({ kind, nameClass }) => `${kind} ${nameClass}`);
  return [...samples.values()].map(({ spelling }) => spelling);
}

const services = ["Auth", "Auth service", "Authorizer", "Search", "Upload service", "Billing", "Image processor"];
const stores = ["Read replica", "Analytics DB", "Search index", "Documents", "Session store", "Vitals store"];
const vendors = ["SMS vendor", "Pager vendor", "Payment gateway", "Insurance API", "Email provider"];

describe("a name on a generic palette item has the rates that it has in text", () => {
  test.each<[kind: string, sketch: keyof typeof sketches, names: readonly string[]]>([
    ["service", "routed", [...services, ...namesFor("server")]],
    ["service", "called", [...services, ...namesFor("server", "external", "store", "cache", "broker")]],
    ["worker", "consumer", ["Alert worker", "Vitals writer", "Indexer", "Flink", "Lambda", "Stream processor"]],
    ["relational-database", "called", [...stores, ...namesFor("store", "cache")]],
    ["cache", "called", ["Session cache", "Slot cache", ...namesFor("cache")]],
    ["queue", "broker", ["Vitals stream", "Order topic", "Event bus", "RabbitMQ", ...namesFor("broker")]],
    ["external-api", "called", [...vendors, ...namesFor("external")]],
  ])("%s, %s", (kind, sketch, names) => {
    const chains = sketches[sketch];
    const typed = (name: string) => sketchFrom(["Users 1000/s", ...chains].join("\n").replaceAll("X", name));
    const drawnRates = names.map((name) => `${name}: ${ratesOf(draw(chains, kind, name).design)}`);
    expect(drawnRates).toEqual(names.map((name) => `${name}: ${ratesOf(typed(name))}`));
  });
});

test.each([
  ["serverless-function", "Auth"],
  ["document-store", "PostgreSQL"],
  ["stream", "Order queue"],
  ["relational-database", "Auth"],
  ["queue", "Notifications"],
])("a %s named %s keeps its type", (kind, name) => {
  const drawing = draw(sketches.called, kind, name);
  expect(drawing.design.nodes.get(drawing.id(name))?.kind).toBe(kind);
});

test.each([
  [{ kind: "cdn" }, "CDN"],
  [{ kind: "cdn" }, "Edge"],
  [{ kind: "cdn", product: "CloudFront" }, "Edge"],
  [{ kind: "service" }, "Fastly"],
])("a CDN from the palette caches nothing in front of an API: %j named %s", (choice, name) => {
  const drawing = new PaletteDrawing();
  drawing.add({ kind: "client" }, "Users");
  drawing.add(choice, name);
  drawing.add({ kind: "service" }, "Orders");
  drawing.connect(`Users -> ${name} -> Orders`);
  drawing.session.run("Rate", setRate, { source: drawing.id("Users"), ratePerSecond: 1000 });
  expect(ratesOf(drawing.design)).toBe("1000, 1000");
});
