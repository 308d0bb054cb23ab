import { expect, test } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { renameDesign } from "#src/core/design/commands/design-commands.ts";
import { addNode } from "#src/core/design/commands/node-commands.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { defaultDesignName, emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readStoredDesign } from "#src/core/design/file/read-design-file.ts";
import { designName, toStoredName, withDesignName } from "#src/core/design/names.ts";
import { indexById } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import { createNode, type NodeChoice } from "#src/editor/shared/components/node-creation.ts";
import { applyQuickAdd } from "#tests/support/editor/apply-quick-add.ts";
import { openEditableSession } from "#tests/support/editor/editable-session.ts";

const typed = (text: string): Design => applyQuickAdd(text, emptyDesign()).design;
const withNodes = (...nodes: DesignNode[]): Design => ({ ...emptyDesign(), nodes: indexById(nodes) });
const service = (name: string): DesignNode => ({ id: name, kind: "service", name });

test.each([
  ["users 1k/s -> load balancer -> shop api -> redis, postgres, kafka", "Shop API, Redis, and PostgreSQL"],
  ["users -> gateway -> checkout -> database", "Checkout"],
  ["users -> service -> cache", "Service and Cache"],
  ["riders -> service", "Riders"],
  ["users", "Users"],
])("names %s after its components", (text, expected) => {
  expect(designName(typed(text))).toBe(expected);
});

test("prefers a named component to the default name of every type and shape", () => {
  const choices: NodeChoice[] = [
    ...[...catalog.keys()].map((kind) => ({ kind })),
    { kind: "undecided", variant: "ellipse" },
    { kind: "boundary", variant: "group" },
  ];
  for (const choice of choices) {
    const node = createNode(emptyDesign(), choice, { x: 0, y: 0 }, null);
    const numbered = { ...node, id: "second", name: `${node.name} 2` };
    expect(designName(withNodes(node, numbered, service("Cart")))).toBe("Cart");
  }
});

test("uses a container's name only if its members have none", () => {
  const network = { id: "vpc", kind: "network", name: "Production" };
  expect(designName(withNodes(network, { ...service("Cart"), parent: "vpc" }))).toBe("Cart");
  expect(designName(withNodes(network, { ...service("Service"), parent: "vpc" }))).toBe("Production");
});

test.each([
  [[], defaultDesignName],
  [["Cart", "Cart 2", "Order\nhistory"], "Cart and Order history"],
  [["Recommendation service", "Personalization service", "Cart"], "Recommendation service"],
  [["🛒".repeat(30)], `${"🛒".repeat(19)}…`],
])("keeps the name of %j short", (names, expected) => {
  expect(designName(withNodes(...names.map(service)))).toBe(expected);
});

test("follows edits until the user types a name, and again after the user clears it", () => {
  const { session, state } = openEditableSession(emptyDesign());
  const name = () => designName(state().stored);
  const type = (text: string) => session.run("Add", (design) => succeed(applyQuickAdd(text, design).design), null);
  const node = createNode(state().design, { kind: "queue" }, { x: 0, y: 0 }, null);
  session.run("Add", addNode, { node, kinds });
  expect(name()).toBe("Queue");
  type("users -> shop api -> redis");
  expect(name()).toBe("Shop API and Redis");
  session.undo();
  expect(name()).toBe("Queue");
  session.redo();
  session.run("Rename design", renameDesign, { name: toStoredName("Shop") });
  type("shop api -> postgres, kafka");
  expect(name()).toBe("Shop");
  session.run("Rename design", renameDesign, { name: toStoredName(" ") });
  expect(name()).toBe("Shop API, Redis, and PostgreSQL");
  const reopened = readStoredDesign(printDesignFile(state().stored), kinds);
  expect(reopened.ok && reopened.value.name).toBe(defaultDesignName);
  expect(reopened.ok && designName(reopened.value)).toBe(name());
});

test("keeps the name if the removal of the first component is undone", () => {
  const { session, state } = openEditableSession(withNodes(...["Cart", "Orders", "Billing", "Search"].map(service)));
  const withoutCart = (design: Design) => succeed({ ...design, nodes: new Map([...design.nodes].slice(1)) });
  session.run("Delete", withoutCart, null);
  expect(designName(state().stored)).toBe("Orders, Billing, and Search");
  session.undo();
  expect(designName(state().stored)).toBe("Cart, Orders, and Billing");
});

test("names a part of a design after the whole", () => {
  const whole = withNodes(service("Cart"), service("Orders"));
  expect(withDesignName(withNodes(service("Orders")), whole).name).toBe("Cart and Orders");
});
