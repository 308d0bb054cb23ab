import { expect, test } from "vitest";
import releasedRoutes from "#tests/docs/released-manual-routes.json" with { type: "json" };
import { anchorOf, loadManualPage, type ManualText } from "./load-manual-page.ts";
import { filesByPage } from "./manual-files.ts";
import movedRoutes from "./moved-routes.json" with { type: "json" };

const markdownOf = (page: ManualText | null): string =>
  (page?.content ?? []).filter((item) => typeof item === "string").join("");

/** Returns the routes that open no page, or that name a section that their page doesn't have. */
async function findBroken(routes: readonly string[]): Promise<readonly string[]> {
  const broken: string[] = [];
  for (const route of new Set(routes)) {
    const page = await loadManualPage(route);
    const anchors = [...markdownOf(page).matchAll(/^#+ (.*)/gm)].map(([, heading = ""]) => anchorOf(heading));
    if (page === null || (page.anchor !== undefined && !anchors.includes(page.anchor))) broken.push(route);
  }
  return broken;
}

test("finds a route to a missing page or section", async () => {
  const routes = ["", "upgrading/compatibility", "upgrading#compatibility", "upgrading/nothing", "nothing"];
  expect(await findBroken(routes)).toEqual(["upgrading/nothing", "nothing"]);
});

test("every released page and section opens", async () => {
  const routes = Object.entries(releasedRoutes).flatMap(([page, anchors]) => [
    page,
    ...(anchors.match(/\S+/g) ?? []).map((anchor) => `${page}/${anchor}`),
  ]);
  expect(await findBroken([...routes, ...Object.keys(movedRoutes)])).toEqual([]);
});

test.each([
  ["findings", "Risks", undefined],
  ["models/cpu-limits", "Models and limits", "cpu-limits"],
  ["real-software", "Measurements of real software", "predicted-against-measured"],
  ["storage#format-versions", "Upgrading", "format-versions"],
  ["fidelity", "Model accuracy", undefined],
])("the route %s opens %s", async (route, title, anchor) => {
  expect(await loadManualPage(route)).toMatchObject({ title, anchor });
});

test("every link in the manual is a route that opens, or a web address", async () => {
  const pages = await Promise.all([...filesByPage.keys()].map(loadManualPage));
  const prose = pages.map((page) => markdownOf(page).replace(/^ *```.*?^ *```|`[^`\n]+`/gms, "")).join("\n");
  const links = [...prose.matchAll(/\]\((?!https?:)(.*?)\)/g)].map(([, link = ""]) => link);
  expect(links).toContain("#/manual/src-core-engine/availability");
  expect(await findBroken(links.map((link) => link.replace("#/manual/", "")))).toEqual([]);
});

test("a guide shows its image between its sections", async () => {
  const page = await loadManualPage("accuracy");
  expect(page?.content).toEqual([
    expect.stringContaining("## Read a likely range"),
    { url: expect.stringMatching(/^\/.*accuracy\.webp/), alt: expect.stringContaining("uncertain inputs") },
    expect.stringContaining("## Calibrate from a load test"),
  ]);
});

test("the contributor pages open the index", async () => {
  expect(await loadManualPage("architecture")).toMatchObject({ title: "Plimsoll manual", anchor: "for-contributors" });
});

test("the model accuracy page shows no Markdown escapes", async () => {
  const markdown = markdownOf(await loadManualPage("fidelity"));
  expect(markdown).toContain("| < 1e-7% |");
});
