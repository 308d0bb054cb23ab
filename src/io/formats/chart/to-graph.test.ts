import { expect, test } from "vitest";
import { importChart } from "#tests/support/io/charts.ts";

const plantUml = (body: string): string => `@startuml\n[Web] --> [API]\n${body}\n@enduml`;
const inventory = Array.from({ length: 21 }, (_, index) => `softwareSystem "Archive ${index}"`).join("\n");

test.each([
  ["a legend", "flowchart LR\nWeb --> API\nsubgraph Legend\nCaller --> Callee\nend", ["Caller", "Callee"], 2],
  ["a note with a line", "flowchart LR\nWeb --> API\nn[Two zones]:::note -.- API", ["Two zones"], 2],
  ["a label", plantUml("label Draft\nDraft .. [API]"), ["Draft"], 2],
  ["an unused interface", plantUml("interface Admin\nAdmin - [API]"), ["Admin"], 2],
  [
    "a large inventory",
    `workspace {\nmodel {\nu = person User\ns = softwareSystem Shop\nu -> s\n${inventory}\n}\n}`,
    Array.from({ length: 21 }, (_, index) => `Archive ${index}`),
    1,
  ],
])("draws %s as plain shapes", (_, text, names, lineCount) => {
  const { nodes, edges } = importChart(text).design;
  expect([...nodes.values()].flatMap(({ shape, name }) => (shape ? name : []))).toEqual(names);
  expect(edges.size).toBe(lineCount);
  expect([...edges.values()].filter(({ drawnOnly }) => !drawnOnly)).toHaveLength(1);
});

test.each([
  plantUml("database Shop {\n[orders]\n[items]\n}\n[API] --> Shop"),
  "direction: right\nAPI -> Shop\nShop: {\norders.shape: sql_table\nitems.shape: sql_table\n}",
])("lists a database's tables on its card", (text) => {
  expect(importChart(text).design.nodes.get("shop")?.description).toBe("orders\nitems");
});

test("keeps the text of PlantUML notes", () => {
  const text = plantUml(
    'note right of API : Two zones\nnote "Draft" as N\nnote left of Web\nCached\nfor 1 h\nend note',
  );
  const notes = [...importChart(text).design.annotations.values()];
  expect(notes.map((note) => note.text)).toEqual(["Two zones", "Draft", "Cached\nfor 1 h"]);
});
