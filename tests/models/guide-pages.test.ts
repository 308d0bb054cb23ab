import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { detailsOf } from "#library/details.ts";
import { edgeSettingFields } from "#src/core/design/edge-settings.ts";
import { findPagesForKind, guidePages } from "#src/features/guide/model/contents.ts";
import { optimizations } from "#src/features/guide/model/experiments/optimizations.ts";
import { sourcesOf } from "#src/features/guide/model/page.ts";
import { sources } from "#src/features/guide/model/sources.ts";
import { workedExamples } from "#src/features/guide/model/worked-examples.ts";
import { templates } from "#src/io/templates/templates.ts";

const ids = guidePages.map(({ id }) => id);
const fields = [...[...catalog.values()].flatMap((kind) => kind.form), ...edgeSettingFields];
const settings = ["Amount", ...fields.map(({ title }) => title)];

test.each(guidePages)("$id references only component types, settings, templates, and pages that exist", (page) => {
  for (const kind of page.kinds ?? []) expect(catalog.has(kind), kind).toBe(true);
  for (const id of page.templates ?? []) expect(templates.map((template) => template.id)).toContain(id);
  for (const [, title] of page.modelingTips?.matchAll(/“(.*?)”/g) ?? []) expect(settings).toContain(title);
  if (page.experiment !== undefined) expect(["all", ...Object.keys(optimizations)]).toContain(page.experiment);
  for (const block of page.blocks) {
    if (block.type === "sum") expect(workedExamples).toHaveProperty(block.id);
    if (block.type === "links") for (const [, id] of block.needs) expect(ids).toContain(id);
    if (block.type === "table") for (const [cells] of block.rows) expect(cells).toHaveLength(block.head.length);
  }
});

test("no two pages share an ID or a label", () => {
  expect(new Set(ids).size).toBe(ids.length);
  expect(new Set(guidePages.map(({ label }) => label)).size).toBe(ids.length);
});

test("every component type except the generic ones has a page", () => {
  expect([...catalog.keys()].filter((kind) => findPagesForKind(kind).length === 0).sort()).toEqual([
    "boundary",
    "client",
    "undecided",
  ]);
});

test("every page that a component type's details name exists", () => {
  const named = [...catalog.keys()].flatMap((kind) => detailsOf(kind).guidePages ?? []);
  expect(named.filter((id) => !ids.includes(id))).toEqual([]);
});

test("every template appears on a page", () => {
  const shown = guidePages.flatMap((page) => page.templates ?? []);
  expect(templates.map(({ id }) => id).filter((id) => !shown.includes(id))).toEqual([]);
});

test("every source is cited", () => {
  const reasons = guidePages
    .flatMap(({ blocks }) => blocks)
    .flatMap((block) => (block.type === "choice" ? block.selection.verdicts : []));
  const cited = [...guidePages.flatMap(sourcesOf).map((id) => sources[id]), ...reasons.map(({ source }) => source)];
  expect(Object.values(sources).filter((source) => !cited.includes(source))).toEqual([]);
});
