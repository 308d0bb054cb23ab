import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { applyChange, diffDesigns, invertChange } from "#src/core/design/change.ts";
import { changeScopeOf } from "#src/core/design/change-scope.ts";
import { setMetadata } from "#src/core/design/commands/design-commands.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { contextOf, reportMarkdown } from "#tests/support/io/report.ts";
import { hostileDesign, manyScriptsDesign } from "#tests/support/io/sample-designs.ts";

test("the default report shows the author's summary on page one, and the goals and open questions at the end", () => {
  const [first, ...sections] = reportMarkdown(contextOf(manyScriptsDesign())).split(/^## /m);
  expect(first).toContain("five markets");
  expect(sections.at(-1)).toMatch(/^Scope.*Goals:\*\* One checkout.*Returns.*Who is on call\?.*Noa/s);
});

test("the full report shows the author's metadata in the matching sections", () => {
  const [first, ...sections] = reportMarkdown(contextOf(manyScriptsDesign()), { isFull: true }).split(/^## /m);
  const section = (title: string) => sections.find((one) => one.startsWith(title));
  expect(first).toContain("In review · Aiko, Omar · 2026-12-22");
  expect(section("Context")).toMatch(/five markets.*Reviewers: Noa.*Goals\n\n- One checkout.*Non-goals\n\n- Returns/s);
  expect(section("Decisions")).toMatch(
    /One database \(accepted, 2026-12-01\).*Rationale: .*Alternative considered: Shards.*Consequences: /s,
  );
  expect(section("Open questions")).toContain("- Who is on call?");
});

test("metadata is saved, can be undone, and doesn't affect metrics", () => {
  const design = manyScriptsDesign();
  expect(readDesignFile(printDesignFile(design), kindDirectory)).toEqual({ ok: true, value: design });
  const before = hostileDesign("Shop");
  const after = { ...before, about: { status: "Draft" } };
  expect(setMetadata(before, { status: "Draft", goals: [] })).toEqual({ ok: true, value: after });
  const change = diffDesigns(before, after);
  expect(applyChange(before, change)).toEqual(after);
  expect(applyChange(after, invertChange(change))).toEqual(before);
  expect(changeScopeOf(change)).toBe("drawing");
});
