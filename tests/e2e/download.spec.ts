import { type Chunk, closureOf, pathsInPage, readChunks } from "./support/chunks.ts";
import { expect, test } from "./support/test.ts";

/** Features that must load lazily, each with a string that identifies its chunk. */
const forLater = [
  { what: "the layout engine", words: "org.eclipse.elk" },
  { what: "the editor", words: "The layout is already up to date." },
  { what: "the chart", words: "u-over" },
  { what: "the canvas", words: "react-flow__" },
  { what: "the report exporter", words: "Max throughput, as a multiple of peak load" },
  { what: "the SVG exporter", words: "<defs>" },
  { what: "the interview review", words: "Playback position" },
  { what: "follow-up questions", words: "Follow-up question" },
  { what: "goals", words: "Save as question" },
  { what: "the on-call exercise", words: "Reveal root cause" },
  { what: "the interview list", words: "Your interviews" },
  { what: "the rubric", words: "Stays silent or lectures" },
  { what: "a template", words: "Follow a link" },
] as const;

test("the home page loads no code that only other screens need", async ({ page, request }) => {
  const chunks = await readChunks(request);
  const inPage = new Set(await pathsInPage(request));
  const application = [...chunks.values()].filter(({ path }) => /\/application-[^/]*\.js$/.test(path));
  expect(application).toHaveLength(1);
  const first = closureOf(chunks, [...inPage, ...application.map(({ path }) => path)]);
  for (const { what, words } of forLater) {
    const holders = [...chunks.values()].filter(({ text }) => text.includes(words)).map(({ path }) => path);
    expect(holders.length, `chunks that contain "${words}" (${what})`).toBeGreaterThan(0);
    expect(
      holders.filter((path) => first.has(path)),
      `${what} in the initial download`,
    ).toEqual([]);
  }

  // Confirm in the browser that no other script loads before the home page renders. Stubbing requestIdleCallback
  // disables prefetching.
  await page.addInitScript(() => Object.assign(window, { requestIdleCallback: () => 0 }));
  const asked: string[] = [];
  page.on("request", (asking) => asking.resourceType() === "script" && asked.push(new URL(asking.url()).pathname));
  await page.goto("/");
  await expect(page.getByRole("button", { name: "New design" })).toBeVisible();
  // The local backup worker must start before the first save. It's a separate script of a few kilobytes.
  const early = asked.filter((path) => !/\.plimsoll-[^/]*\.js$|\/copy\.worker-[^/]*\.js$/.test(path));
  expect(early.filter((path) => !first.has(path))).toEqual([]);
});

test("code that the page and the analysis worker share is in only one chunk", async ({ request }) => {
  const chunks = await readChunks(request);
  const named = (name: string) => [...chunks.keys()].filter((path) => path.startsWith(`/assets/${name}-`));
  const needed = closureOf(chunks, [...named("application"), ...named("analysis.worker")]);
  expect(named("analysis.worker")).toHaveLength(1);
  const ofCache = "Serves repeated reads from memory";
  expect([...needed].filter((path) => chunks.get(path)?.text.includes(ofCache))).toHaveLength(1);
});

test("the recovery page loads no application code", async ({ page, request }) => {
  const chunks = await readChunks(request);
  const asked: Chunk[] = [];
  page.on("response", (response) => {
    const chunk = chunks.get(new URL(response.url()).pathname);
    if (chunk !== undefined) asked.push(chunk);
  });
  await page.goto("/#/recover");
  await expect(page.getByRole("heading", { name: "Recover designs" })).toBeVisible();
  expect(asked.length).toBeGreaterThan(0);
  expect(asked.filter(({ path }) => /application|editor|canvas|react/.test(path)).map(({ path }) => path)).toEqual([]);
});

test("the idle home page starts the analysis worker, and detail pages load only when a design has components", async ({
  page,
}) => {
  const asked: string[] = [];
  page.on("request", (asking) => asked.push(asking.url()));
  const analysis = page.waitForEvent("worker", (worker) => worker.url().includes("/analysis.worker-"));
  await page.goto("/");
  await analysis;
  await page.getByRole("button", { name: "New design" }).click();
  await expect(page.locator(".react-flow__pane")).toBeVisible();
  await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
  expect(page.workers().filter((worker) => worker.url().includes("/analysis.worker-"))).toHaveLength(1);
  expect(asked.filter((url) => url.includes("/detail-page-content-"))).toEqual([]);
  const pages = page.waitForRequest(/\/detail-page-content-[^/]*\.js$/);
  await page.goto("/#/");
  await page.getByText("URL shortener").first().click();
  await pages;
});
