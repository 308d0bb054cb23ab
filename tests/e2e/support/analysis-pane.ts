import type { Locator, Page } from "@playwright/test";
import { expect } from "./test.ts";

export const pagesByTab = {
  Summary: ["Overview"],
  Load: ["Load curve", "Capacity", "Paths", "Simulation"],
  Failures: ["Risks", "What-if", "Availability", "Data"],
  Cost: ["Cost by component"],
  Traffic: ["Journeys", "Estimates", "Sensitivity"],
  Assumptions: [],
} as const;

export type TabName = keyof typeof pagesByTab;
export type PageName = (typeof pagesByTab)[TabName][number];

export const tabNames = Object.keys(pagesByTab) as TabName[];
export const pageNames: readonly PageName[] = tabNames.flatMap((tab): readonly PageName[] => pagesByTab[tab]);

export async function openTab(page: Page, tab: TabName): Promise<Locator> {
  await analysisTab(page, tab).click();
  return page.getByRole("tabpanel", { name: tab });
}

export function analysisTab(page: Page, tab: TabName): Locator {
  return page.getByRole("tablist", { name: "Analysis" }).getByRole("tab", { name: tab });
}

export async function openPage(page: Page, name: PageName): Promise<Locator> {
  const tab = tabNames.find((each) => (pagesByTab[each] as readonly string[]).includes(name));
  if (tab === undefined) throw new Error(`No tab has the page "${name}"`);
  const panel = await openTab(page, tab);
  await panel.getByRole("button", { name, exact: true }).click();
  const opened = detailPage(page, name);
  await expect(opened).toBeVisible();
  return opened;
}

export function detailPage(page: Page, name: PageName): Locator {
  return page.getByRole("tabpanel").getByRole("region", { name, exact: true }).first();
}

export function inspectorPane(page: Page): Locator {
  return page.getByRole("complementary", { name: "Inspector" });
}
