import type { Locator, Page } from "@playwright/test";
import { runCommand } from "./editor.ts";
import { expect } from "./test.ts";

/** Section headings in display order. Some sections, such as "Accepted risks", appear only if they have content. */
export const sectionsByTab = {
  Overview: ["Top risks", "Journeys"],
  Performance: ["Limits", "Latency vs. load", "Utilization by component", "Latency percentiles"],
  Risks: [
    "Overloaded components",
    "Single points of failure",
    "Risks by severity",
    "Availability",
    "Durability and consistency",
    "Accepted risks",
  ],
  Cost: ["Cost by component", "Cost by journey", "Cost by resource", "Prices"],
  Assumptions: [
    "Questions",
    "Caveats",
    "Guessed traffic",
    "Uncertain inputs",
    "Auto-sized components",
    "Capacity estimate",
  ],
} as const;

export type TabName = keyof typeof sectionsByTab;
export type SectionName = (typeof sectionsByTab)[TabName][number];
type TileName =
  | "Max throughput"
  | "p99 latency"
  | "Availability"
  | "Failed requests"
  | "Monthly cost"
  | "Throughput"
  | "Success rate";

export const tabNames = Object.keys(sectionsByTab) as TabName[];

export function analysisTab(page: Page, tab: TabName): Locator {
  return page.getByRole("tablist", { name: "Analysis" }).getByRole("tab", { name: tab });
}

function panePage(page: Page): Locator {
  return page.getByRole("region", { name: "Assumptions", exact: true });
}

/** Leaves the inspector or a page first. Assumptions isn't in the tab strip, so it opens from the command palette. */
export async function openTab(page: Page, tab: TabName): Promise<Locator> {
  const close = page.getByRole("button", { name: "Close inspector" });
  const back = panePage(page).getByRole("button", { name: "Back", exact: true });
  await analysisTab(page, "Overview").or(close).or(back).first().waitFor();
  if (tab === "Assumptions") {
    await runCommand(page, "Show assumptions");
    return page.getByRole("region", { name: tab, exact: true });
  }
  if (await close.isVisible()) await close.click();
  while (await back.isVisible()) await back.click();
  await analysisTab(page, tab).click();
  return page.getByRole("tabpanel", { name: tab });
}

export function paneSection(page: Page, heading: SectionName): Locator {
  return page.getByRole("tabpanel").or(panePage(page)).getByRole("region", { name: heading, exact: true }).first();
}

/** Returns the sentence that leads Overview. */
export function answer(page: Page): Locator {
  return page.getByRole("tabpanel", { name: "Overview" }).getByRole("region", { name: "Answer", exact: true });
}

/** Returns the rows of "Top risks", without the link to all risks. */
export function topRisks(page: Page): Locator {
  return paneSection(page, "Top risks").locator("> div").getByRole("button");
}

export function journeyRow(page: Page, name: string): Locator {
  const rows = page.getByRole("region", { name: "Journeys", exact: true }).locator("th > button[aria-expanded]");
  return rows.filter({ has: page.getByText(name, { exact: true }) });
}

/** Opens a journey or a service in the table, and returns the section, which has the details. */
export async function openJourney(page: Page, name: string): Promise<Locator> {
  const row = journeyRow(page, name);
  if ((await row.getAttribute("aria-expanded")) === "false") await row.click();
  return page.getByRole("region", { name: "Journeys", exact: true });
}

/** Opens the section's tab, and expands the section if it's collapsed. */
export async function openSection(page: Page, heading: SectionName): Promise<Locator> {
  const tab = tabNames.find((each) => (sectionsByTab[each] as readonly string[]).includes(heading));
  if (tab === undefined) throw new Error(`No tab has the section "${heading}"`);
  await openTab(page, tab);
  const section = paneSection(page, heading);
  await expect(section).toBeVisible();
  const toggle = section.getByRole("heading", { level: 3 }).first().getByRole("button", { expanded: false });
  if ((await toggle.count()) > 0) await toggle.click();
  return section;
}

/** Opens every tab and expands its sections, one after the other. */
export async function visitEverySection(page: Page): Promise<void> {
  for (const tab of tabNames) {
    const panel = await openTab(page, tab);
    await expect(panel.getByRole("heading", { level: 3 }).first()).toBeVisible();
    const collapsed = panel.locator("section > header > h3 > [aria-expanded=false]");
    for (let count = await collapsed.count(); count > 0; count--) await collapsed.first().click();
    for (const content of await panel.locator("section[data-expanded]").all()) {
      await expect(content.locator("> header + *")).toBeAttached();
    }
  }
}

/** Returns one of the four tiles on the Overview tab. Its text includes the range and the status, for screen readers. */
export function metricTile(page: Page, name: TileName): Locator {
  return page.getByRole("list", { name: "Key metrics" }).getByRole("button", { name: new RegExp(`^${name}`) });
}

export function inspectorPane(page: Page): Locator {
  return page.getByRole("complementary", { name: "Inspector" });
}

/** Expands a folded group of the inspector. It stays open from one selection to the next. */
export function openInspectorGroup(page: Page, title: string): Promise<void> {
  return inspectorPane(page).getByRole("button", { name: title, exact: true, expanded: false }).click();
}

/** Opens a group that the inspector hides because it's empty. */
export async function addInspectorGroup(page: Page, title: string): Promise<void> {
  await openInspectorGroup(page, "Add details");
  await inspectorPane(page).getByRole("button", { name: title, exact: true }).click();
}

export function allSettings(page: Page): Locator {
  return inspectorPane(page).getByRole("searchbox", { name: "All settings" });
}
