import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { productsOf } from "#src/analysis/appearance/products-of.ts";
import { nameEntries } from "#src/core/component-api/names/name-table.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { required } from "#src/core/util/required.ts";
import { applyKindFromName } from "#src/editor/shared/components/apply-kind-from-name.ts";
import { renameKeepingProduct } from "#src/editor/shared/components/product-commands.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";
import { applyTypedValues, readTypedName } from "./typed-name.ts";

const plainBox = applyTextSyntax("Plain box").design;
const card = applyTextSyntax("orders (postgres)").design;
const firstNode = ({ nodes }: Design): DesignNode => required([...nodes.values()][0], "component");
const logoOf = (node: DesignNode) => productsOf(node, required(catalog.get(node.kind), "type"))[0];

/** Takes the name field's steps: it commits the text, then the name in it, then the values and the type. */
function typeName(design: Design, text: string): DesignNode {
  const { session } = openSession(design);
  const { id, name: oldName = "" } = firstNode(design);
  const commit = (name: string) => session.run("Rename", renameKeepingProduct, { id, name, oldName });
  commit(text);
  commit(readTypedName(session.getDiagram(), id, text, oldName));
  applyTypedValues(session, id, text, "Rename");
  applyKindFromName(session, id, design === plainBox);
  return firstNode(session.getDesign());
}

const productNames = nameEntries.filter(({ nameClass }) => nameClass === "product").flatMap(({ forms }) => forms);

test("a plain box gets each product's name, type, and logo, as in a sketch", () => {
  const summarize = (node: DesignNode): string => `${node.name}: ${node.kind}, ${logoOf(node)}`;
  const sketched = productNames.map((name) => summarize(firstNode(applyTextSyntax(name).design)));
  expect(productNames.map((name) => summarize(typeName(plainBox, name)))).toEqual(sketched);
});

test("a card with a type can be renamed to each product", () => {
  expect(productNames.filter((name) => typeName(card, name).name !== name)).toEqual([]);
});

test.each(["Amazon RDS", "Fargate", "App Service", "ECS Fargate", "Orders Fargate", "Heavy queries"])(
  "keeps the name %s",
  (name) => expect(typeName(plainBox, name).name).toBe(name),
);

test.each([
  ["Aurora with 2 standbys", "Aurora", { hosting: "aurora", standbys: 2 }],
  ["Sales on Aurora", "Sales on Aurora", { hosting: "aurora" }],
  ["on Aurora", "Orders", { hosting: "aurora" }],
  ["self-hosted", "Orders", { hosting: "self-hosted" }],
  ["Multi-AZ", "Orders", { zones: 2 }],
  ["4 shards", "Orders", { shards: 4 }],
])("reads the values in %s", (text, name, settings) => {
  expect(typeName(card, text)).toMatchObject({ name, settings });
});

test.each([
  ["firehose (kafka)", "Firehose", "Kafka"],
  ["firehose; firehose (kafka); firehose", "Firehose", "Kafka"],
  ["neptune (postgres)", "Neptune", "PostgreSQL"],
  ["aurora (mysql)", "Amazon Aurora", "Amazon Aurora"],
])("the sketch %s has the name %s and the logo of %s", (text, name, logo) => {
  const { nodes } = applyTextSyntax(text).design;
  expect([...nodes.values()].map((node) => [node.name, logoOf(node)])).toEqual([[name, logo]]);
});
