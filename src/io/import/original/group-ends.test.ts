import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { mergedEdgeLabel } from "#src/analysis/appearance/group-appearance.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import type { CommandResult } from "#src/core/design/commands/command-result.ts";
import { duplicateItems } from "#src/core/design/commands/insert-copies.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design } from "#src/core/design/document.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { nextId } from "#src/core/design/ids.ts";
import { required } from "#src/core/util/required.ts";
import { outgoingDesign } from "#src/io/outgoing-design.ts";
import { mxEdge, mxModel, mxVertex } from "#tests/support/io/drawing-fixtures.ts";
import { importText } from "#tests/support/io/import-text.ts";
import { writeDrawio } from "../../formats/drawio/write.ts";
import { writeExcalidraw } from "../../formats/excalidraw/write.ts";
import { buildExportCanvas } from "../../formats/export-canvas.ts";
import { openFiles } from "../../open-file.ts";

const font = "fontSize=16;";
const cells = [
  mxVertex("users", "Users", [0, 160, 200, 80], font),
  mxVertex("backend", "App subnet", [400, 0, 300, 400], `container=1;${font}`),
  mxVertex("orders", "Order service", [50, 60, 200, 80], font, "backend"),
  mxVertex("carts", "Cart service", [50, 260, 200, 80], font, "backend"),
  mxEdge("visit", "users", "backend"),
];
const { design } = importText("shop.drawio", mxModel(cells));

const endsOf = ({ edges }: Design): string[] => [...edges.values()].map(({ source, target }) => `${source} ${target}`);
const linesOf = (whole: Design): string[] => endsOf(collapsedViewOf(whole).design);
const designOf = (result: CommandResult): Design => required(result.ok ? result.value : undefined, "a design");

test("draws an arrow to a group as one line to its border, and calls its members", () => {
  expect(endsOf(design)).toEqual(["users order-service", "users cart-service"]);
  const routes = routeScene(sceneOf(design, kindDirectory.isContainer), catalog);
  expect([...routes.values()].map(({ points }) => points.at(-1)?.x)).toEqual([400]);
  expect(mergedEdgeLabel([...design.edges.values()], true)).toBe("");
});

test("draws a line to each member if the group is removed", () => {
  const ungrouped = designOf(removeItems(design, { ids: ["app-subnet"], children: "lift" }));
  expect(linesOf(ungrouped)).toEqual(endsOf(design));
  expect([...ungrouped.edges.values()].filter(({ groupEnds }) => groupEnds)).toEqual([]);
});

test("keeps the line if a view hides a member", () => {
  const shown = { view: { id: "carts" }, main: design, hidden: new Set(["order-service"]) };
  expect(linesOf({ ...design, shown })).toEqual(["users app-subnet"]);
});

test("ends a duplicated line at the duplicated group", () => {
  const newId = (prefix: string, reserved: ReadonlySet<string>) => nextId(design, prefix, reserved);
  const doubled = designOf(
    duplicateItems(design, { ids: ["users", "app-subnet"], newId, offset: { x: 0, y: 600 }, kinds: kindDirectory }),
  );
  expect(linesOf(doubled)).toEqual(["users app-subnet", "users-2 app-subnet-2"]);
});

test.each([
  ["shop.drawio", writeDrawio],
  ["shop.excalidraw", writeExcalidraw],
])("exports one arrow to %s, and imports its connections again", (path, write) => {
  const input = { design, report: null, embedDesign: true };
  expect(buildExportCanvas(input).arrows).toHaveLength(1);
  const opened = openFiles([{ path, bytes: new TextEncoder().encode(write(input)) }], { kinds: kindDirectory });
  expect(opened).toMatchObject({ value: { design: { edges: outgoingDesign(design, { type: "embedded" }).edges } } });
});
