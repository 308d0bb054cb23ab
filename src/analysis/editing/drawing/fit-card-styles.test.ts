import { expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { setStyle } from "#src/core/design/commands/style-commands.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { indexById } from "#src/core/util/collections.ts";
import { fitCardStyles } from "./fit-card-styles.ts";

test("cards that become icons keep their columns and the gaps between their rows", () => {
  const nodes: DesignNode[] = [
    { id: "zone", kind: "boundary", position: { x: 0, y: 0 }, size: { width: 260, height: 140 } },
    { id: "a", kind: "service", parent: "zone", position: { x: 24, y: 40 } },
    { id: "b", kind: "service", position: { x: 24, y: 160 } },
  ];
  const before: Design = { ...emptyDesign(), nodes: indexById(nodes) };
  const styled = setStyle(before, { ids: ["a", "b"], style: { cardStyle: "icon" }, kinds });
  const fitted = styled.ok ? fitCardStyles(before, styled.value) : styled;
  expect(fitted.ok && [...fitted.value.nodes.values()]).toMatchObject([
    { position: { x: 0, y: 0 }, size: { height: 192 } },
    { position: { x: 53, y: 40 }, size: { width: 136, height: 128 } },
    { position: { x: 53, y: 212 } },
  ]);
});
