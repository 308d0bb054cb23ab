import { expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { updateAnnotation } from "#src/core/design/commands/annotation-commands.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems, withoutDependents } from "#src/core/design/commands/remove-items.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { applyCommand } from "#tests/support/design/apply-command.ts";
import { applyQuickAdd } from "#tests/support/editor/apply-quick-add.ts";
import { printOutgoingDesign } from "../outgoing-design.ts";
import { writeTextSyntax } from "../text-syntax/write-text-syntax.ts";
import { withWording } from "../with-wording.ts";
import { currentWording } from "./current-wording.ts";
import { editText } from "./live-text.ts";

const start = "# Shop\nusers 10/s -> shop # front door";
const type = (text: string): Design => editText(emptyDesign(), text).design;
const textOf = (design: Design): string | undefined => currentWording(design).text?.lines?.join("\n");
const fileOf = (design: Design): string => printOutgoingDesign(design, currentWording(design));

function remove(design: Design, id: string): Design {
  return finishEdit(design, applyCommand(design, removeItems, { ids: [id] }));
}

test.each([
  ["shop -> falcon # secret", ""],
  ["shop -> falcon // secret", ""],
  ["falcon 5/s -> shop: secret # secret", ""],
  ["falcon: secret", ""],
  ["shop -> falcon (redis) x3", ""],
  ["# secret\n# more\nshop -> falcon", ""],
  ["# kept\n\nshop -> falcon\n# also kept", "\n# kept\n\n# also kept"],
  ["shop -> falcon, redis # kept", "\nshop -> redis # kept"],
  ["shop -> redis, falcon # secret", "\nshop -> redis"],
  ["shop -> falcon, redis # Falcon is secret", "\nshop -> redis"],
  ["shop -> redis\n  -> falcon # secret", "\nshop -> redis"],
  ["# secret\nfalcon { # secret\n  # secret\n\n  ledger # secret\n  # secret\n} # secret", "\n"],
  ["shop -> falcon\nview Pay {\n  shop\n  falcon # secret\n}", "\nview Pay { Shop }"],
  ["shop -> falcon\nview Pay { shop, falcon } # kept", "\nview Pay { Shop } # kept"],
])("deleting a component removes it and its comments from %j", (lines, rest) => {
  const design = remove(type(`${start}\n${lines}`), "falcon");
  expect(textOf(design)).toBe(start + rest);
  expect(fileOf(design)).not.toMatch(/falcon|secret/i);
});

test.each<[string, (design: Design) => Design]>([
  ["shop -> redis: secret # secret", (design) => remove(design, "shop-to-redis")],
  ["# secret\nview Secret {\n  shop # secret\n} # secret", (design) => ({ ...design, views: new Map() })],
  [
    "view Secret {\n  shop # secret\n}\nview Other { users }",
    (design) => ({ ...design, views: new Map([...design.views].slice(1)) }),
  ],
  [
    "# secret\njourney Secret: writes 5/s { # secret\n  users -> shop # secret\n}",
    (design) => withoutDependents(design, new Set(), new Set(["secret"])),
  ],
  ["shop -> secret (redis)\nshop -> db: on miss of secret", (design) => remove(design, "secret")],
  [
    "shop -> secret\njourney Buy: writes 5/s {\n  users -> shop\n  shop -> secret # secret\n}",
    (design) => remove(design, "secret"),
  ],
])("deleting the secret item leaves nothing of it in %j", (lines, edit) => {
  const design = type(`${start}\n${lines}`);
  expect(textOf(design)).toBe(`${start}\n${lines}`);
  expect(fileOf(edit(design))).not.toMatch(/secret/i);
  expect(textOf(edit(design))).toContain("# front door");
});

test.each(["users", "shop"])("a former name of %s leaves the lines, their IDs, and the guessed journeys", (id) => {
  const text = `${start}\nadmins 1/s -> shop`;
  const typed = editText(type(text), text.replace(id, `falcon ${id}`)).design;
  const renamed = finishEdit(typed, applyCommand(typed, renameNode, { id, name: `New ${id}` }));
  expect(fileOf(typed)).toMatch(/falcon/i);
  expect(fileOf(renamed)).not.toMatch(/falcon/i);
  expect(textOf(renamed)).toContain("# front door");
});

test("a pasted export loses the notes of a deleted component, and keeps those of a renamed one", () => {
  const exported = writeTextSyntax(type("shop -> falcon")).replace(/\}\n$/, "\n  Falcon # secret\n  Shop # kept\n}\n");
  const design = applyCommand(remove(type(exported), "falcon"), renameNode, { id: "shop", name: "Store" });
  expect(fileOf(design)).not.toMatch(/falcon|secret/i);
  expect(textOf(design)).toContain("Store # kept");
});

test.each(["shop # secret", "shop: secret", "shop\n# secret"])("a note from %j leaves no comment behind", (text) => {
  const design = withWording(emptyDesign(), applyQuickAdd(text, emptyDesign()).design, text);
  const annotation = { id: "note", type: "note", text: "public" } as const;
  expect(textOf(design)).toBe(text);
  expect(textOf(remove(design, "note"))).toBe("shop");
  expect(textOf(applyCommand(design, updateAnnotation, { annotation, kinds }))).toBe("shop");
});

test("a title that's deleted from the text is no longer the design's name", () => {
  const titled = type("# Acme takeover\nusers 10/s -> shop");
  expect(titled.name).toBe("Acme takeover");
  expect(editText(titled, "users 10/s -> shop\n# Acme takeover").design.name).toBe("Acme takeover");
  expect(fileOf(editText(titled, "users 10/s -> shop").design)).not.toContain("Acme");
});
