import { type Chunk, closureOf, readChunks, readEntryPaths } from "./support/chunks.ts";
import { expect, test } from "./support/test.ts";

/** Features that must load lazily, each with a string that identifies its chunk. */
const lazyFeatures = [
  { what: "the layout engine", words: "org.eclipse.elk" },
  { what: "the editor", words: "The layout is already up to date." },
  { what: "the chart", words: "u-over" },
  { what: "the canvas", words: "react-flow__" },
  { what: "the report exporter", words: "The needed instances keep utilization" },
  { what: "the import preview", words: "Nothing is saved until you import" },
  { what: "the import pipeline", words: "isn't in a supported format" },
  { what: "the SVG exporter", words: "patternUnits" },
  { what: "the interview review", words: "Playback position" },
  { what: "follow-up questions", words: "Answer in your own words" },
  { what: "goals", words: "Save as question" },
  { what: "the interview list", words: "Your interviews" },
  { what: "the rubric", words: "but doesn't read prose" },
  { what: "the list of component pages", words: "component-library/cache/README.md" },
  { what: "a template", words: "Follow a link" },
] as const;

test("the home page loads no code that only other screens need", async ({ page, request }) => {
  const chunks = await readChunks(request);
  const entryPaths = new Set(await readEntryPaths(request));
  const application = [...chunks.values()].filter(({ path }) => /\/application-[\w-]{8}\.js$/.test(path));
  expect(application).toHaveLength(1);
  const initialPaths = closureOf(chunks, [...entryPaths, ...application.map(({ path }) => path)]);
  for (const { what, words } of lazyFeatures) {
    const matchingPaths = [...chunks.values()].filter(({ text }) => text.includes(words)).map(({ path }) => path);
    expect(matchingPaths.length, `chunks that contain "${words}" (${what})`).toBeGreaterThan(0);
    expect(
      matchingPaths.filter((path) => initialPaths.has(path)),
      `${what} in the initial download`,
    ).toEqual([]);
  }

  // Confirm in the browser that no other script loads before the home page renders. Stubbing requestIdleCallback
  // disables prefetching.
  await page.addInitScript(() => Object.assign(window, { requestIdleCallback: () => 0 }));
  const requested: string[] = [];
  page.on(
    "request",
    (pageRequest) => pageRequest.resourceType() === "script" && requested.push(new URL(pageRequest.url()).pathname),
  );
  await page.goto("/");
  await expect(page.getByRole("button", { name: "Blank canvas" })).toBeVisible();
  // The local backup worker must start before the first save. It's a separate script of a few kilobytes.
  const startupPaths = requested.filter(
    (path) => !/\.plimsoll-[^/]*\.js$|\/local-backup\.worker-[^/]*\.js$/.test(path),
  );
  expect(startupPaths.filter((path) => !initialPaths.has(path))).toEqual([]);
});

test("the page and its workers share one catalog, and the editor doesn't load the simulator kernel", async ({
  request,
}) => {
  const chunks = await readChunks(request);
  const chunksNamed = (name: string) =>
    [...chunks.keys()].filter((path) => path.replace(/-[\w-]{8}\.js$/, "") === `/assets/${name}`);
  expect(chunksNamed("analysis.worker")).toHaveLength(1);
  const cacheDescription = "Serves repeated reads from memory";
  const chunksWith = (text: string) => [...chunks.keys()].filter((path) => chunks.get(path)?.text.includes(text));
  // The manual's component reference quotes the description too.
  expect(chunksWith(cacheDescription).filter((path) => !chunksNamed("components").includes(path))).toHaveLength(1);
  // Every WebAssembly module starts with these characters in Base64.
  const [kernel = ""] = chunksWith("AGFzbQ");
  expect(closureOf(chunks, chunksNamed("simulation.worker"))).toContain(kernel);
  const editor = chunksWith("The layout is already up to date.");
  expect(editor).toHaveLength(1);
  expect(closureOf(chunks, editor)).not.toContain(kernel);
});

test("the analysis worker loads no code that needs a document", async ({ request }) => {
  const chunks = await readChunks(request);
  const worker = [...chunks.keys()].filter((path) => path.includes("/analysis.worker-"));
  expect(worker).toHaveLength(1);
  // Vite preloads the files that `__vite__mapDeps` lists by adding elements to the document.
  const pageOnly = /__vite__mapDeps|react\.transitional\.element/;
  const paths = [...closureOf(chunks, worker)];
  expect(paths.filter((path) => pageOnly.test(chunks.get(path)?.text ?? ""))).toEqual([]);
});

test("the recovery page loads no application code", async ({ page, request }) => {
  const chunks = await readChunks(request);
  const requested: Chunk[] = [];
  page.on("response", (response) => {
    const chunk = chunks.get(new URL(response.url()).pathname);
    if (chunk !== undefined) requested.push(chunk);
  });
  await page.goto("/#/recover");
  await expect(page.getByRole("heading", { name: "Recover designs" })).toBeVisible();
  expect(requested.length).toBeGreaterThan(0);
  expect(requested.filter(({ path }) => /application|editor|canvas|react/.test(path)).map(({ path }) => path)).toEqual(
    [],
  );
});

test("the idle home page starts the analysis worker, and the analysis tabs load only when a design has components", async ({
  page,
}) => {
  const requested: string[] = [];
  page.on("request", (pageRequest) => requested.push(pageRequest.url()));
  const analysis = page.waitForEvent("worker", (worker) => worker.url().includes("/analysis.worker-"));
  await page.goto("/");
  await analysis;
  await page.getByRole("button", { name: "Blank canvas" }).click();
  await expect(page.locator(".react-flow__pane")).toBeVisible();
  await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
  expect(page.workers().filter((worker) => worker.url().includes("/analysis.worker-"))).toHaveLength(1);
  const lazyViews = ["performance-tab", "risks-tab", "cost-tab", "assumptions-page", "inspector"];
  const requestedViews = () => lazyViews.filter((name) => requested.some((url) => url.includes(`/assets/${name}-`)));
  expect(requestedViews()).toEqual([]);
  await page.goto("/#/");
  await page.getByText("URL shortener").first().click();
  await expect.poll(requestedViews).toEqual(lazyViews);
});
