import { checkGeneratedSections, formatTable } from "../docs/pages.ts";
import { componentNode, openTemplate } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("docs/shortcuts.md lists the same shortcuts as the editor", async ({ page }) => {
  await openTemplate(page, "Primary with read replicas");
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
  checkGeneratedSections("docs/shortcuts.md", () =>
    groups
      .map(({ title, column, rows }) => `## ${title}\n\n${formatTable(["Action", column], rows.sort())}`)
      .join("\n\n"),
  );
});
