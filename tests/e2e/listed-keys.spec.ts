import { checkGeneratedSections, formatTable } from "../docs/pages.ts";
import { expectAccessible } from "./support/accessibility.ts";
import { componentNode, openTemplate, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("the shortcuts dialog matches the manual and links to it", async ({ page }) => {
  await openTemplate(page, "Primary with read replicas");

  await test.step("docs/reference/shortcuts.md lists the same shortcuts as the editor", async () => {
    await expect(componentNode(page, "Read balancer")).toHaveAccessibleName(/per second/);
    await page.keyboard.press("?");
    const help = page.getByRole("dialog", { name: "Keyboard shortcuts" });
    await expect(help).toContainText("Undo");
    const groups = await help.locator("section").evaluateAll((sections) =>
      sections.map((section) => ({
        title: section.querySelector("h3")?.textContent,
        column: section.querySelector("[data-keys]") === null ? "Example" : "Keys",
        rows: [...section.querySelectorAll("dd")].map((keys) => [
          keys.previousSibling?.textContent,
          keys.dataset["keys"] ?? `\`${keys.textContent}\``,
        ]),
      })),
    );
    checkGeneratedSections("docs/reference/shortcuts.md", () =>
      groups
        .map(({ title, column, rows }) => `## ${title}\n\n${formatTable(["Action", column], rows.sort())}`)
        .join("\n\n"),
    );
  });

  await test.step("the shortcuts dialog links to the manual, and manual pages link to each other", async () => {
    await page.keyboard.press("Escape");
    await runCommand(page, "Keyboard shortcuts");
    await page.goto(
      await page.getByRole("link", { name: "The manual" }).evaluate((link: HTMLAnchorElement) => link.href),
    );
    await page.getByRole("link", { name: "Proposals and exports" }).click();
    await expect(page.getByRole("cell", { name: "Excalidraw", exact: true })).toBeVisible();
    await expect(page.getByRole("main")).not.toContainText(/<!--|\]\(/);
    await page.getByRole("link", { name: "Backup", exact: true }).click();
    await expect(page).toHaveTitle("Storage and collaboration – Plimsoll");
    await expectAccessible(page, "a manual page");
    await page.goto("/#/manual/nothing");
    await expect(page.getByRole("heading", { name: "Page not found" })).toBeVisible();
  });
});
