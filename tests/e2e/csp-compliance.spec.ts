import { metricTile, openInspectorGroup, openTab, visitEverySection } from "./support/analysis-pane.ts";
import {
  captureDownload,
  componentNode,
  designName,
  dropFile,
  openTemplate,
  runCommand,
  storedDesigns,
} from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

/**
 * Visits every feature under the production Content Security Policy. The test fixture fails on any violation or page
 * error.
 */
test("no feature violates the Content Security Policy or calls another origin", async ({ page, context, baseURL }) => {
  const foreignOrigins = new Set<string>();
  context.on("request", (request) => {
    const { origin, protocol } = new URL(request.url());
    if (protocol.startsWith("http") && origin !== new URL(baseURL ?? "").origin) foreignOrigins.add(origin);
  });
  const workers: string[] = [];
  page.on("worker", (worker) => workers.push(new URL(worker.url()).pathname));

  await openTemplate(page);
  await expect(componentNode(page, "Redirect API")).toHaveAccessibleName(/per second/);
  await visitEverySection(page);
  await openTab(page, "Performance");
  await expect(page.getByRole("figure").first().locator("canvas")).toBeVisible();

  await page.getByRole("button", { name: "Auto layout", exact: true }).click();
  await page.getByRole("menuitem", { name: "Lay out top to bottom" }).click();
  await expect(page.getByRole("button", { name: "Undo: Auto layout" })).toBeEnabled();
  for (const worker of ["/assets/analysis.worker-", "/assets/elk-worker"]) {
    expect(workers).toContainEqual(expect.stringContaining(worker));
  }

  await componentNode(page, "Redirect API").click();
  await openInspectorGroup(page, "Name and type");
  await page.getByRole("button", { name: "How it's modeled" }).click();
  await expect(page.getByRole("dialog")).toContainText("Service");
  await page.keyboard.press("Escape");

  for (const name of ["design file", "as SVG", "as PNG", "report as HTML", "report as Markdown"]) {
    const { bytes } = await captureDownload(page, () => runCommand(page, `Export ${name}`));
    expect(bytes.length, name).toBeGreaterThan(100);
  }
  await dropFile(page, "not-a-design.txt", "nothing");
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).first().click();

  for (const route of ["/#/", "/#/recover", "/#/design/not-there", "/#/nowhere"]) {
    await page.goto("about:blank");
    await page.goto(route);
    await expect(page.locator("#root").getByRole("heading").first()).toBeVisible();
  }
  expect([...foreignOrigins]).toEqual([]);
});

test("markup, styles, and scripts in a malicious file render as plain text", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("button", { name: "Blank canvas" })).toBeVisible();
  const hostile = `"><img src=x onerror="document.title='breached'"><script>document.title='breached'</script>`;
  const file = {
    format: "plimsoll",
    version: 1,
    name: hostile,
    journeys: [{ id: "j", name: hostile, source: "constructor", ratePerSecond: 1 }],
    nodes: [
      { id: "constructor", kind: "client", name: hostile, reason: `[x](javascript:alert(1)) ${hostile}` },
      { id: "hasOwnProperty", kind: "service", name: hostile },
    ],
    edges: [{ id: "toString", source: "constructor", target: "hasOwnProperty" }],
  };
  await dropFile(page, "hostile.json", JSON.stringify(file));
  await expect(designName(page)).toHaveValue(hostile);
  await expect(metricTile(page, "Max throughput")).toContainText(/\d req\/s/);
  await visitEverySection(page);
  const { bytes } = await captureDownload(page, () => runCommand(page, "Export as SVG"));
  const svgPage = await page.context().newPage();
  await svgPage.setContent("<title>picture</title>");
  const parsed = await svgPage.evaluate((text) => {
    const svg = new DOMParser().parseFromString(text, "image/svg+xml");
    return [...svg.querySelectorAll("parsererror, script, img, foreignObject")].map(({ tagName }) => tagName);
  }, bytes.toString());
  expect(parsed).toEqual([]);
  await page.getByRole("button", { name: "All designs" }).click();
  await expect(page.getByRole("heading", { name: hostile })).toBeVisible();
  expect(await storedDesigns(page)).toHaveLength(1);
  await expect(page).not.toHaveTitle("breached");
});
