import { type Chunk, closureOf, pathsInPage, readChunks } from "./support/chunks.ts";
import { expect, test } from "./support/test.ts";

/** What only later screens need, known by words that its chunk cannot do without. */
const forLater = [
  { what: "the layout engine", words: "org.eclipse.elk" },
  { what: "the open editor", words: "It is tidy already." },
  { what: "the chart", words: "u-over" },
  { what: "the canvas", words: "react-flow__" },
  { what: "the writer of reports", words: "Full at so many times the declared peak" },
  { what: "the writer of drawings", words: "<defs>" },
  { what: "the review of an interview", words: "Moment of the interview" },
  { what: "the questions about a board", words: "A question about your board" },
  { what: "goals", words: "Save as a question" },
  { what: "being on call", words: "Show me what it was" },
  { what: "the list of interviews", words: "Your interviews" },
  { what: "the rubric", words: "Talking it through" },
  { what: "a template", words: "Follow a link" },
] as const;

test("the first screen fetches nothing that only later screens need", async ({ page, request }) => {
  const chunks = await readChunks(request);
  const inPage = new Set(await pathsInPage(request));
  const application = [...chunks.values()].filter(({ path }) => /\/application-[^/]*\.js$/.test(path));
  expect(application).toHaveLength(1);
  const first = closureOf(chunks, [...inPage, ...application.map(({ path }) => path)]);
  for (const { what, words } of forLater) {
    const holders = [...chunks.values()].filter(({ text }) => text.includes(words)).map(({ path }) => path);
    expect(holders.length, `${what} is found by "${words}"`).toBeGreaterThan(0);
    expect(
      holders.filter((path) => first.has(path)),
      `${what} in the first download`,
    ).toEqual([]);
  }

  // The browser agrees: before the screen stands, no other script is asked for.
  // What is fetched ahead while the page has nothing else to do is not waited for.
  await page.addInitScript(() => Object.assign(window, { requestIdleCallback: () => 0 }));
  const asked: string[] = [];
  page.on("request", (asking) => asking.resourceType() === "script" && asked.push(new URL(asking.url()).pathname));
  await page.goto("/");
  await expect(page.getByRole("button", { name: "New design" })).toBeVisible();
  // The writer of second copies stands before the first save; it is a script of its own, of a few kilobytes.
  const early = asked.filter((path) => !/\.plimsoll-[^/]*\.js$|\/copy\.worker-[^/]*\.js$/.test(path));
  expect(early.filter((path) => !first.has(path))).toEqual([]);
});

test("what the page and the analysis both need is fetched once", async ({ request }) => {
  const chunks = await readChunks(request);
  const named = (name: string) => [...chunks.keys()].filter((path) => path.startsWith(`/assets/${name}-`));
  const needed = closureOf(chunks, [...named("application"), ...named("analysis.worker")]);
  expect(named("analysis.worker")).toHaveLength(1);
  const ofCache = "Answers repeated reads from memory";
  expect([...needed].filter((path) => chunks.get(path)?.text.includes(ofCache))).toHaveLength(1);
});

test("the recovery page fetches nothing of the application", async ({ page, request }) => {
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

test("the idle first screen starts the analysis, and the pages of detail come with the first parts", async ({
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
  expect(asked.filter((url) => url.includes("/own-page-"))).toEqual([]);
  const pages = page.waitForRequest(/\/own-page-[^/]*\.js$/);
  await page.goto("/#/");
  await page.getByText("URL shortener").first().click();
  await pages;
});
