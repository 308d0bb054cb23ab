import type { Locator, Page } from "@playwright/test";
import { centerOf } from "#src/core/design/geometry/box.ts";
import { boxOf, connections, openEmptyDesign } from "./support/canvas.ts";
import { componentNode, utilization } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { whatIfPanel } from "./support/what-if.ts";

interface Diagram {
  readonly title: string;
  /** The palette's components in each column, after the client. */
  readonly columns: readonly (readonly string[])[];
  readonly callees: Readonly<Record<string, readonly string[]>>;
  /** Requests per second on each card, for 9,000 reads and 1,000 writes. */
  readonly rates: Readonly<Record<string, string>>;
  readonly down: string;
  readonly impact: RegExp;
  /** Utilizations in the outage, as multiples of the normal ones. Omits components that scale out. */
  readonly loadFactors?: Readonly<Record<string, number>>;
}

const database = "Relational database";
const servers = ["Service 1", "Service 2", "Service 3"];
const balancers = ["Load balancer 1", "Load balancer 2"];
const caches = ["Cache 1", "Cache 2", "Cache 3"];
const replicas = ["Read replica 1", "Read replica 2"];
const shards = ["Shard 1", "Shard 2", "Shard 3"];
/** The work of the 1,000 writes, in reads. */
const writeWork = 5700;
const survives = /No requests fail/;
const losesAThird = /33% of requests fail/;

function each(names: readonly string[], rate: string): Diagram["rates"] {
  return Object.fromEntries(names.map((name) => [name, rate]));
}

const diagrams: readonly Diagram[] = [
  {
    title: "a balancer with three servers",
    columns: [["Load balancer"], servers],
    callees: { Client: ["Load balancer"], "Load balancer": servers },
    rates: each(servers, "3,330"),
    down: "Service 1",
    impact: /^For 1\smin, 33% of requests fail because health checks/,
  },
  {
    title: "two balancers",
    columns: [balancers, ["Service"]],
    callees: { Client: balancers, "Load balancer 1": ["Service"], "Load balancer 2": ["Service"] },
    rates: { ...each(balancers, "5,000"), Service: "10,000" },
    down: "Load balancer 1",
    impact: survives,
  },
  {
    title: "three caches beside a database",
    columns: [["Service"], [...caches, database]],
    callees: { Client: ["Service"], Service: [...caches, database] },
    // The database gets the writes, and the 20% of reads that miss.
    rates: { ...each(caches, "3,330"), [database]: "2,800" },
    down: "Cache 1",
    impact: survives,
    // Its keys move to the other caches, where they miss: 4,200 reads instead of 1,800.
    loadFactors: { "Cache 2": 1.5, [database]: (4200 + writeWork) / (1800 + writeWork) },
  },
  {
    title: "a primary with two replicas that the service calls",
    columns: [["Service", database], replicas],
    callees: { Client: ["Service"], Service: [database, ...replicas], [database]: replicas },
    // A replica serves half of the reads, and applies every write.
    rates: { ...each(replicas, "5,500"), [database]: "1,000" },
    down: "Read replica 1",
    impact: survives,
    loadFactors: { "Read replica 2": (9000 + writeWork) / (4500 + writeWork), [database]: 1 },
  },
  {
    title: "three shards at a service",
    columns: [["Service"], shards],
    callees: { Client: ["Service"], Service: shards },
    rates: each(shards, "3,330"),
    down: "Shard 1",
    impact: losesAThird,
    loadFactors: { "Shard 2": 1 },
  },
  {
    title: "three shards under a database",
    columns: [["Service", database], shards],
    callees: { Client: ["Service"], Service: [database], [database]: shards },
    rates: each(shards, "3,330"),
    down: "Shard 1",
    impact: losesAThird,
    loadFactors: { "Shard 2": 1 },
  },
];

test.use({ contextOptions: { reducedMotion: "reduce" }, viewport: { width: 1600, height: 1000 } });

async function dragTo(
  page: Page,
  source: Locator,
  { x, y }: { readonly x: number; readonly y: number },
): Promise<void> {
  await source.hover();
  await page.mouse.down();
  await page.mouse.move(x, y, { steps: 3 });
  await page.mouse.up();
}

async function draw(page: Page, { columns, callees }: Diagram): Promise<void> {
  const palette = page.getByLabel("Component palette");
  for (const [column, names] of [["Client"], ...columns].entries())
    for (const [row, name] of names.entries()) {
      const button = palette.getByRole("button", { name: name.replace(/ \d$/, ""), exact: true });
      await dragTo(page, button, { x: 320 + 320 * column, y: 220 + 180 * row });
      await expect(page.getByRole("textbox", { name: /^Name of/ })).toBeFocused();
    }
  let connectionCount = 0;
  for (const [caller, targets] of Object.entries(callees))
    for (const target of targets) {
      const center = centerOf(await boxOf(componentNode(page, target)));
      await componentNode(page, caller).hover();
      await dragTo(page, componentNode(page, caller).locator('[data-side="right"]'), center);
      connectionCount += 1;
      await expect(connections(page)).toHaveCount(connectionCount);
    }
}

for (const diagram of diagrams) {
  test(`${diagram.title}, drawn by mouse, has the textbook's rates and outage`, async ({ page }) => {
    await openEmptyDesign(page);
    await draw(page, diagram);
    await expect(page.getByRole("button", { name: /^Make this a/ })).toHaveCount(0);
    await componentNode(page, "Client").click();
    await page.getByRole("textbox", { name: "Requests per second" }).fill("10k");
    await page.keyboard.press("Enter");
    for (const [name, rate] of Object.entries(diagram.rates))
      await expect(componentNode(page, name)).toHaveAccessibleName(new RegExp(` ${rate} per second`));

    const expected = new Map<string, number>();
    for (const [name, factor] of Object.entries(diagram.loadFactors ?? {}))
      expected.set(name, factor * (await utilization(page, name)));
    await componentNode(page, diagram.down).click({ button: "right" });
    await page.getByRole("menuitem", { name: "What if it fails" }).click();
    await expect(componentNode(page, diagram.down)).toHaveAccessibleName(/, down/, { timeout: 30_000 });
    await expect(whatIfPanel(page).locator("[data-outcome]").getByRole("status")).toContainText(diagram.impact);
    // Cards round a utilization to two digits.
    for (const [name, percent] of expected) expect((await utilization(page, name)) / percent, name).toBeCloseTo(1, 1);
  });
}
