import type { Locator, Page } from "@playwright/test";
import { expect } from "./test.ts";

interface TreeNode {
  readonly nodeId: string;
  readonly ignored: boolean;
  readonly childIds?: readonly string[];
  readonly role?: { readonly value?: string };
  readonly name?: { readonly value?: string };
}

/** What a screen reader finds in the list of the board, in its order: from the browser's own tree, and not from the page. */
async function listedOnBoard(page: Page): Promise<readonly string[]> {
  const protocol = await page.context().newCDPSession(page);
  const { nodes }: { readonly nodes: readonly TreeNode[] } = await protocol.send("Accessibility.getFullAXTree");
  await protocol.detach();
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

const listName = "Everything on the canvas";

/** The board is read as these words, in any wording behind them, and as nothing else. */
export async function expectRead(page: Page, beginnings: readonly string[]): Promise<void> {
  await expect(async () => {
    const read = await listedOnBoard(page);
    expect(read.map((words, index) => words.slice(0, (beginnings[index] ?? "").length))).toEqual(beginnings);
  }).toPass({ timeout: 15_000 });
}

/** An entry of the list, to which a screen reader goes by keys of its own. */
export function spokenEntry(page: Page, beginning: string): Locator {
  return page.getByRole("navigation", { name: listName }).getByRole("link", { name: new RegExp(`^${beginning}`) });
}
