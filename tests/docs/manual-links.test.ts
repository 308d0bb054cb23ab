import { posix } from "node:path";
import { expect, test } from "vitest";
import { anchorOf, loadManualPage, type ManualText, pageNameOf } from "#src/editor/manual/load-manual-page.ts";
import { projectFiles } from "#tests/architecture/project-files.ts";
import { manualPages, readText } from "./pages.ts";

const markdownOf = (page: ManualText | null): string =>
  (page?.content ?? []).filter((item) => typeof item === "string").join("");

const routeOf = (path: string): string => pageNameOf(posix.relative("docs", path));

/** Returns the targets of the links, other than images and web addresses. */
function listLinks(markdown: string): readonly string[] {
  const prose = markdown.replace(/^ *```.*?^ *```|`[^`\n]+`/gms, "").replace(/^!\[.*/gm, "");
  return [...prose.matchAll(/\]\((?!https?:)(.*?)\)/g)].map(([, link = ""]) => link);
}

/** Returns the links that open no page, or that name a section that their page doesn't have. */
async function findBroken(links: readonly string[]): Promise<readonly string[]> {
  const broken: string[] = [];
  for (const link of new Set(links)) {
    const page = await loadManualPage(link.replace(/^#\/manual\/?/, ""));
    const anchors = [...markdownOf(page).matchAll(/^#+ (.*)/gm)].map(([, heading = ""]) => anchorOf(heading));
    if (page === null || (page.anchor !== undefined && !anchors.includes(page.anchor))) broken.push(link);
  }
  return broken;
}

test("finds a link to a missing page or section", async () => {
  const working = ["#/manual", "#/manual/upgrading/compatibility"];
  const broken = ["#/manual/upgrading/nothing", "#/manual/nothing"];
  expect(await findBroken([...working, ...broken])).toEqual(broken);
});

test("each page of the manual has its own route", async () => {
  const routes = manualPages.map(routeOf);
  expect(await findBroken(routes)).toEqual([]);
  expect([...new Set(routes)]).toEqual(routes);
});

test("the user docs link only to pages of the manual", () => {
  const targets = ["README.md", ...manualPages].flatMap((page) =>
    listLinks(readText(page))
      .filter((link) => !link.startsWith("#"))
      .map((link) => ({ page, target: posix.join(posix.dirname(page), link.replace(/#.*/, "")) })),
  );
  expect(targets).toContainEqual({ page: "README.md", target: "docs/reference/models.md" });
  expect(targets.filter(({ target }) => !manualPages.includes(target))).toEqual([]);
});

test("every link in the manual opens in the app", async () => {
  const pages = await Promise.all(manualPages.map(routeOf).map(loadManualPage));
  const links = pages.map(markdownOf).flatMap(listLinks);
  expect(links).toContain("#/manual/models/availability");
  expect(await findBroken(links)).toEqual([]);
});

test("every link from the app to the manual opens", async () => {
  const appFiles = projectFiles.filter((path) => /^(?:src|component-library)\//.test(path) && !path.includes(".test."));
  const links = appFiles.flatMap((path) => readText(path).match(/#\/manual[\w/#-]*/g) ?? []);
  expect(links).toEqual(
    expect.arrayContaining(["#/manual/sharing/invite-a-remote-friend", "#/manual/data/shard-keys"]),
  );
  // Only a build has the licenses, so tests/e2e/offline.spec.ts opens them.
  expect(await findBroken(links.filter((link) => link !== "#/manual/licenses"))).toEqual([]);
});
