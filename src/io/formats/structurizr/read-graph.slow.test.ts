import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import {
  componentsOf,
  connectionsOf,
  errorOf,
  importChart,
  listComponents,
  pagesOf,
  warningsOf,
} from "#tests/support/io/charts.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { sampleOf } from "#tests/support/sample-size.ts";
import { templates } from "../../templates/templates.ts";
import { writeStructurizr } from "./write.ts";

const workspace = (model: string, views = ""): string =>
  `workspace "Shop" {\nmodel {\n${model}\n}\nviews {\n${views}\n}\n}`;

const model = `
  !const DB "Orders"
  archetypes {
    store = container {
      technology "MongoDB"
    }
  }
  user = person "Buyer"
  mail = softwareSystem "Email service"
  shop = softwareSystem "Shop" {
    api = container "API" "Takes orders" \\
        "Go" {
      handler = component "Handler"
      -> mail "Sends" "SMTP" "Async"
    }
    group "Data" {
      db = store "\${DB}"
      jobs = container "Jobs" {
        tags "Piped"
        API -> this
      }
    }
  }
  /* user -> mail */
  user -> shop "Uses"
  user -> shop.api.handler "Orders"
  shop.api -> shop.db "Reads"
  shop.api.handler -> shop.db "Queries"
  shop -> mail`;
const views =
  'container shop {\ninclude *\n}\ndynamic shop {\nuser -> mail\n}\nstyles {\nelement "Piped" {\nshape Pipe\n}\n}';
const deployment = (extra: string): string => `${model}
  deploymentEnvironment "Live" {
    deploymentNode "eu-west-1" {
      deploymentNode "Pod" "" "" "" "2..6" {
        running = containerInstance shop.api
      }
      deploymentNode "Data" {
        containerInstance shop.db
        containerInstance shop.jobs
      }
      ${extra}
    }
  }`;

test("shows the containers without implied duplicates, with any indentation", () => {
  for (const text of [workspace(model, views), workspace(model, views).replace(/^ */gm, "\t")]) {
    expect(componentsOf(text)).toEqual([
      "Buyer: client",
      "Email service: notification-provider",
      "Shop: boundary",
      "Shop/API: service",
      "Shop/Data: boundary",
      "Shop/Data/Orders: document-store",
      "Shop/Data/Jobs: queue",
    ]);
    expect(connectionsOf(text)).toEqual([
      "API ⇢ Email service: Sends",
      "API → Jobs",
      "Buyer → API: Orders",
      "API → Orders: Reads",
    ]);
  }
});

test("offers each level as a page, and takes instance counts from the deployment", () => {
  const text = workspace(deployment(""), views);
  expect(pagesOf(text)).toEqual({
    names: ["Containers", "System context", "Deployment: Live", "Components of API"],
    selected: 0,
  });
  expect(importChart(text).design.nodes.get("api")?.settings).toMatchObject({ instances: 2 });
  expect(connectionsOf(text, { page: 1 })).toEqual(["Buyer → Shop: Uses", "Shop → Email service"]);
});

test("prefers a deployment that adds infrastructure, and routes users through it", () => {
  const text = workspace(deployment('lb = infrastructureNode "Load balancer"\nlb -> running'), views);
  expect(connectionsOf(text)).toEqual([
    "Load balancer → API",
    "API ⇢ Email service: Sends",
    "API → Jobs",
    "Buyer → Load balancer: Orders",
    "API → Orders: Reads",
  ]);
});

test("includes provided files, and runs no script", () => {
  const text = workspace(
    '!include people.dsl\n!script groovy {\nx = person "Script"\n}\n!include https://example.org/a?token=hunter2',
  );
  const files = { "people.dsl": 'person "Buyer"' };
  expect(componentsOf(text, { files })).toEqual(["Buyer: client"]);
  expect(warningsOf(text, { files })).toEqual([
    expect.stringMatching(/^4: !script wasn't run/),
    "7: A file that's included by URL wasn't read. Download it and include it by its path.",
    expect.stringContaining("This drawing has no connections"),
  ]);
});

test("reads JSON without its implied relationships", () => {
  const uses = (destinationId: string, more = {}) => ({ destinationId, description: "Uses", ...more });
  const people = [
    { id: "1", name: "Buyer", relationships: [uses("3"), uses("2"), uses("4", { linkedRelationshipId: "9" })] },
  ];
  const containers = [
    { id: "3", name: "API", relationships: [uses("4")] },
    { id: "4", name: "Orders", tags: "Element,Database" },
  ];
  const text = JSON.stringify({ model: { people, softwareSystems: [{ id: "2", name: "Shop", containers }] } }, null, 2);
  expect(componentsOf(text)).toContain("Shop/Orders: relational-database");
  expect(connectionsOf(text)).toEqual(["Buyer → API: Uses", "API → Orders: Uses"]);
  expect(errorOf(text.slice(0, 200))).toMatch(/^\d+: The JSON is invalid or cut off here\.$/);
});

test("rejects an unclosed block and a file that includes itself", () => {
  expect(errorOf('workspace {\nmodel {\nperson "A"\n}')).toBe("1: This “{” has no closing brace.");
  expect(errorOf(workspace("!include a.dsl"), { files: { "a.dsl": "!include a.dsl" } })).toBe(
    "1: “a.dsl” includes itself.",
  );
});

/** Leaves out the groups' members, because Structurizr can't put a person or an external system in a zone. */
function outlineOf(design: Design): readonly string[] {
  const edges = [...design.edges.values()].map(
    ({ source, target, name = "" }) => `${nodeName(design, source)} → ${nodeName(design, target)}: ${name}`,
  );
  const nodes = [...design.nodes.values()].map(({ id, kind }) => `${nodeName(design, id)}: ${kind}`);
  return [...nodes, ...edges].sort();
}

test.each(sampleOf(templates, 5).map(({ id }) => id))(
  "%s keeps its names, types, and connections through Structurizr",
  async (id) => {
    const design = await templateDesign(id);
    expect(outlineOf(importChart(writeStructurizr({ design, report: null })).design)).toEqual(outlineOf(design));
  },
);

test("keeps zones and equal names through Structurizr", () => {
  const { design } = importChart(
    "graph LR\nsubgraph a [Zone A]\nx[API]\nend\nsubgraph b [Zone B]\ny[API]\nend\nx --> y",
  );
  expect(listComponents(importChart(writeStructurizr({ design, report: null })).design)).toEqual(
    listComponents(design),
  );
});
