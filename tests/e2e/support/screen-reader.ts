import type { Locator, Page } from "@playwright/test";
import { expect } from "./test.ts";

interface TreeNode {
  readonly nodeId: string;
  readonly ignored: boolean;
  readonly childIds?: readonly string[];
  readonly role?: { readonly value?: string };
  readonly name?: { readonly value?: string };
}

/**
 * Returns the entries of the screen reader outline in order, read from the browser's accessibility tree instead of the
 * DOM.
 */
async function readOutline(page: Page): Promise<readonly string[]> {
  const cdp = await page.context().newCDPSession(page);
  const { nodes }: { readonly nodes: readonly TreeNode[] } = await cdp.send("Accessibility.getFullAXTree");
  await cdp.detach();
  const byId = new Map(nodes.map((node) => [node.nodeId, node]));
  const linksIn = ({ role, name, ignored, childIds = [] }: TreeNode): readonly string[] => [
    ...(role?.value === "link" && !ignored ? [name?.value ?? ""] : []),
    ...childIds.flatMap((id) => {
      const child = byId.get(id);
      return child === undefined ? [] : linksIn(child);
    }),
  ];
  const list = nodes.find(({ role, name }) => role?.value === "navigation" && name?.value === listName);
  return list === undefined ? [] : linksIn(list);
}

const listName = "Canvas items";

/** Asserts that the screen reader outline has exactly one entry per prefix, in order. */
export async function expectOutline(page: Page, prefixes: readonly string[]): Promise<void> {
  await expect(async () => {
    const entries = await readOutline(page);
    expect(entries.map((entry, index) => entry.slice(0, (prefixes[index] ?? "").length))).toEqual(prefixes);
  }).toPass({ timeout: 15_000 });
}

/** Locates an entry of the screen reader outline by the start of its name. */
export function outlineEntry(page: Page, prefix: string): Locator {
  return page.getByRole("navigation", { name: listName }).getByRole("link", { name: new RegExp(`^${prefix}`) });
}
