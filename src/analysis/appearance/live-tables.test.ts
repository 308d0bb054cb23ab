import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { Annotation, Design, Endpoint } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { limits } from "#src/core/design/limits.ts";
import { indexById } from "#src/core/util/collections.ts";
import { liveText, withLiveTables } from "./live-tables.ts";

const legend: Annotation = { id: "legend", type: "text", shows: "steps", of: "audit", text: "Stored" };
const audit = { id: "audit", name: "Audit", source: "staff", ratePerSecond: 1 };
const order = { id: "order", name: "Order", source: "users", ratePerSecond: 1, numbered: true } as const;
const design: Design = {
  ...emptyDesign(),
  nodes: indexById([
    { id: "users", name: "Users", kind: "client" },
    { id: "staff", name: "Staff", kind: "client" },
    { id: "gateway", name: "Gateway", kind: "api-gateway" },
    { id: "orders", name: "Orders", kind: "service" },
    { id: "menu", name: "Menu", kind: "service" },
    { id: "db", name: "DB", kind: "relational-database" },
  ]),
  edges: indexById([
    { id: "enter", source: "users", target: "gateway" },
    { id: "buy", source: "gateway", target: "orders" },
    { id: "browse", source: "gateway", target: "menu" },
    { id: "save", source: "orders", target: "db" },
    { id: "query", source: "staff", target: "db", name: "*all*" },
  ]),
  journeys: indexById([audit]),
  annotations: indexById([legend]),
};

const legendIn = (shown: Design, whole = shown) => withLiveTables(shown, catalog, whole).annotations.get("legend");
const tableOf = (endpoints: readonly Endpoint[]) =>
  liveText({ ...design, endpoints: indexById(endpoints) }, catalog, { shows: "endpoints" }) ?? "";

test("a legend lists its own journey, and escapes labels", () => {
  expect(legendIn(design)?.text).toBe("**Audit**\n1. Staff → DB: \\*all\\*");
});

test("a legend follows the numbered journey, and marks where each alternative starts", () => {
  expect(legendIn({ ...design, journeys: indexById([audit, order]) })?.text?.split("\n")).toEqual([
    "**Order**",
    "1. Users → Gateway",
    "2. **Either** Gateway → Orders",
    "3. Orders → DB",
    "4. **Or** Gateway → Menu",
  ]);
});

test("a legend keeps its stored text without its journey", () => {
  expect(legendIn({ ...design, journeys: new Map() })).toBe(legend);
});

test("a part of a design reuses the legend of the whole", () => {
  const whole = { ...design };
  expect(legendIn({ ...whole, edges: new Map() }, whole)).toBe(legendIn(whole));
});

test("an endpoint table has a second column only for summaries", () => {
  const list: Endpoint = { id: "list", method: "GET", path: "/orders" };
  expect(tableOf([list])).toBe("| Endpoints |\n| --- |\n| **GET** /orders |");
  expect(tableOf([{ ...list, summary: "open|paid" }]).split("\n")).toEqual([
    "| Endpoints |  |",
    "| --- | --- |",
    "| **GET** /orders | open\\|paid |",
  ]);
});

test("a long table ends after its last whole row", () => {
  const length = limits.textFieldLength / 10;
  const table = tableOf(Array.from({ length }, (_, index) => ({ id: `${index}`, method: "GET", path: "/orders" })));
  expect(table.length).toBeLessThanOrEqual(limits.textFieldLength);
  expect(table.split("\n").slice(-2)).toEqual(["| **GET** /orders |", "…"]);
});
