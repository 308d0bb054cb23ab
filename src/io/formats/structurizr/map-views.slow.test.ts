import { expect, test } from "vitest";
import { isGroup } from "#src/analysis/appearance/views/view-diagram.ts";
import { shownNodeIds } from "#src/analysis/appearance/views/view-members.ts";
import type { Design } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { idsOf, indexById, lookUpAll } from "#src/core/util/collections.ts";
import { importChart, warningsOf } from "#tests/support/io/charts.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { writeStructurizr } from "./write.ts";

const workspace = (views: string): string => `workspace {
  model {
    user = person "Buyer"
    clerk = person "Clerk"
    bank = softwareSystem "Bank" {
      gate = container "Gate"
      ledger = container "Ledger" "" "" "Data"
    }
    shop = softwareSystem "Shop" {
      web = container "Web"
      api = container "API" {
        pay = component "Pay"
      }
      stores = group "Stores" {
        db = container "DB" "" "" "Data,Hot tier"
        files = container "Files" "" "" "Data"
      }
    }
    user -> web
    web -> api
    pay -> db
    api -> files
    pay -> gate
    gate -> ledger
    clerk -> ledger
    live = deploymentEnvironment "Live" {
      east = deploymentNode "East" {
        containerInstance api
        containerInstance db
      }
      deploymentNode "West" {
        containerInstance db
        containerInstance gate
      }
    }
  }
  views {
    ${views}
  }
}`;

/** Lists each view as "name: components [collapsed groups]". */
function listViews(design: Design): readonly string[] {
  return Array.from(design.views.values(), (view) => {
    const cards = lookUpAll(design.nodes, [...shownNodeIds(design, view)]).filter((node) => !isGroup(node));
    const collapsed = idsOf(view.nodes?.filter((node) => node.collapsed) ?? []);
    return `${view.name}: ${cards.map(recordName).sort().join(" ")}${collapsed.length > 0 ? ` [${collapsed}]` : ""}`;
  });
}

const viewsOf = (views: string, page = 0) => listViews(importChart(workspace(views), { page }).design);

test.each([
  ["systemLandscape v", "include *", "API Buyer Clerk DB Files Gate Ledger Web [bank,shop]"],
  ["systemContext shop v", "include *", "API Buyer DB Files Gate Ledger Web [shop,bank]"],
  ["container shop v", "include *", "API Buyer DB Files Gate Ledger Web [bank]"],
  ["container shop v", "include gate *", "API Buyer DB Files Gate Web"],
  ["container shop v", "include *\nexclude bank stores\ninclude DB", "API Buyer DB Web"],
  ["container shop v", "include ->api", "API Web"],
  ["container shop v", "include api->", "API DB Files Gate"],
  ["container shop v", "include element==->web->", "API Buyer Web"],
  ["container shop v", "include ->stores->", "API DB Files"],
  ["container shop v", "include element.tag==Data", "DB Files Ledger"],
  ["container shop v", 'include "->element.tag==Data,Hot tier"', "API DB"],
  ["container shop v", 'include "element.parent==shop && element.tag!=Data"', "API Web"],
  ["container shop v", 'include "element.parent==bank || element.type==Person"', "Buyer Clerk Gate Ledger"],
  ["container bank v", 'include *\nexclude "element.tag==Software System"', "Clerk Gate Ledger"],
  ["component api v", "include *", "API DB Gate Ledger [bank]"],
  ["component gate v", "include ->gate", "API"],
  ["dynamic api v", '1: web -> pay "Pays"\n{\npay -> db\n}\nautoLayout', "API DB Web"],
  ["deployment * live v", "include *", "API DB Gate"],
  ['deployment shop "Live" v', "include *", "API DB"],
])("imports %s with %j", (head, body, members) => {
  const view = `${head} {\n${body}\n}`;
  expect(viewsOf(view)).toEqual([`v: ${members}`]);
  expect(warningsOf(workspace(view))).toEqual([]);
});

test("shows instances on a deployment page", () => {
  const views = "deployment * live a {\ninclude *\nexclude east\n}\ncontainer shop b {\ninclude db pay\n}";
  expect(viewsOf(views, 2)).toEqual(["a: DB Gate", "b: DB DB"]);
});

test("names a view by its title, its key, or its subject", () => {
  const heads = ['a {\ntitle "Data tier"', "b {", "{", "{"];
  expect(viewsOf(heads.map((head) => `container shop ${head}\ninclude db\n}`).join("\n"))).toEqual([
    "Data tier: DB",
    "b: DB",
    "Containers: Shop: DB",
    "Containers: Shop-2: DB",
  ]);
});

test("skips a view of everything, and reports whatever else it leaves out", () => {
  const views = `container shop all {
      include element.type==Container user clerk
      exclude "web -> api" element.technology==Go
    }
    container shop none {
    }
    filtered all include Data
    !include more.dsl`;
  expect(viewsOf(views)).toEqual([]);
  expect(warningsOf(workspace(views)).toSorted()).toEqual(
    [/^40: .*“element.tech/, /^40: .*“web -> api”/, /^44: Filtered/, /^45: .*more.dsl/, /“none” was skipped/].map(
      (pattern) => expect.stringMatching(pattern),
    ),
  );
});

test("reads the elements of each view in JSON", () => {
  const containers = ["API", "DB"].map((name) => ({ id: name, name }));
  const people = [{ id: "1", name: "Buyer", relationships: [{ destinationId: "API" }] }];
  const model = { people, softwareSystems: [{ id: "2", name: "Shop", containers }] };
  const views = {
    systemContextViews: [{ key: "Context", elements: [{ id: "1" }, { id: "2" }] }],
    dynamicViews: [{ key: "k", title: "Buy", elements: [{ id: "1" }, { id: "API" }] }],
  };
  expect(listViews(importChart(JSON.stringify({ model, views })).design)).toEqual([
    "Context: API Buyer DB [shop]",
    "Buy: API Buyer",
  ]);
});

const write = (design: Design): string => writeStructurizr({ design, report: null });

test.each(["social-feed", "slow-backend", "microservices-platform", "notifications", "payment-on-ramp"])(
  "%s keeps its views through Structurizr",
  async (id) => {
    const design = await templateDesign(id);
    expect(design.views.size).toBeGreaterThan(1);
    expect(listViews(importChart(write(design)).design)).toEqual(listViews(design));
    expect(importChart(write({ ...design, views: new Map() })).design.views.size).toBe(0);
  },
);

test("includes a software system that only a person calls in the container view", () => {
  const text = write(sketchFrom("users -> api -> stripe\nusers -> google maps"));
  const key = /(\w+) = softwareSystem "Google Maps"/.exec(text)?.[1];
  expect(text.match(/include \w+/g)).toEqual([`include ${key}`]);
});

test("exports valid and distinct keys, and restores a view of everything", () => {
  const { design: model } = importChart(workspace(""));
  const views = indexById([
    { id: "Containers", name: "Containers", members: [...model.nodes.keys()] },
    { id: "a.b", name: "A данные { B }", members: ["stores"], excluded: ["db"] },
    { id: "a:b", name: "A: B", group: "bank" },
  ]);
  const design = { ...model, views };
  expect(write(design).match(/(?<=container system ")[^"]*/g)).toEqual(["Containers", "containers", "a-b", "a-b--2"]);
  expect(listViews(importChart(write(design)).design)).toEqual(listViews(design));
});
