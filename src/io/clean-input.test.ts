import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { hostileDesign } from "#tests/support/io/sample-designs.ts";
import { cleanInput } from "./clean-input.ts";
import { writeTextSyntax } from "./text-syntax/write-text-syntax.ts";

function open(name: string, text: string): Design {
  const opened = openFile(name, new TextEncoder().encode(text), kindDirectory);
  if (!opened.ok) throw new Error(opened.problem[0]?.message);
  return opened.value;
}

const sketch = "users 100/s -> api\napi -> postgres\n";
const compose =
  "services:\n  api:\n    image: node:20\n    depends_on:\n      - db\n  db:\n    image: postgres:16 # main\n";
const handwritten = Object.entries({
  "a.line.txt": sketch,
  "notes.txt": sketch,
  "a.mmd": "flowchart LR\n  users --> api\n  api --> postgres\n",
  "a.puml": "@startuml\n[users] --> [api]\n[api] --> [postgres]\n@enduml\n",
  "a.d2": "users -> api\napi -> postgres\n",
  "compose.yaml": compose,
});
const designFile = ["a.json", '{ "format": "plimsoll", "version": 1, "nodes": [{ "id": "api", "kind": "cache" }] }'];

describe.each([...handwritten, designFile])("%s", (name = "", text = "") => {
  test.each([
    ["colors", "\u001b[1;38;5;196m$&\u001b(B\u001b[m\u001b[K"],
    ["links", "\u001b]8;;https://example.com\u001b\\$&\u001b]8;;\u0007"],
    ["control characters", "\u0007$&\u001a"],
  ])("opens the same with a terminal's %s", (_, replacement) => {
    expect(open(name, text.replace(/\w+/g, replacement))).toEqual(open(name, text));
  });
});

test.each(handwritten)("%s opens the same with zero-width characters", (name, text) => {
  for (const char of "\u00ad\u200b\u200d\u200e\u202c\u2060\ufeff")
    expect(open(name, text.replace("api", `${char}a${char}pi${char}`))).toEqual(open(name, text));
});

test.each([/(?<=:) /g, /(?<=:)$/gm, / /g])("YAML opens the same with a no-break space at %s", (position) => {
  expect(open("compose.yaml", compose.replace(position, "\u00a0"))).toEqual(open("compose.yaml", compose));
});

test.each([
  "👩\u200d💻 -> api",
  "می\u200cخواهم -> api",
  "\u2067שלום\u2069 -> api",
  "\u202eipa\u202c -> db",
  "a\t-> b\r\n",
])("keeps the characters that %j needs", (text) => expect(cleanInput(text)).toBe(text));

test("a design file and a text export keep the invisible characters in their names", () => {
  const design = hostileDesign("a\u200bb \u001b[31m");
  expect(open("a.json", printDesignFile(design)).name).toBe(design.name);
  expect(open("a.line.txt", writeTextSyntax(design)).name).toBe(design.name);
});
