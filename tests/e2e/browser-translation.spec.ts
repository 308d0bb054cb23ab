import { analysisTab, answer, openTab, visitEverySection } from "./support/analysis-pane.ts";
import { currentLoad, loadSlider, openTemplate } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("browser translation leaves metrics correct and breaks no pane", async ({ page }) => {
  await openTemplate(page);
  await page.evaluate(translate);
  await expect(page.getByRole("button", { name: /^‹p99 latency/ })).toBeVisible();

  await loadSlider(page).focus();
  for (const key of ["End", "Home", "ArrowRight", "PageUp", "PageDown", "End"]) await page.keyboard.press(key);
  const load = await currentLoad(page);
  expect(load).toBe(100);
  await expect(answer(page).getByRole("heading")).toHaveText(/^‹[\d.]+% of requests fail\.›$/);
  await page.keyboard.press("Home");
  await expect(answer(page).getByRole("heading")).toHaveText(/^‹Handles 3,820\sreq\/s[^‹]*$/u);
  await expect(page.getByText("Redirect API", { exact: true }).first()).toBeVisible();

  await visitEverySection(page);
  await expect(page.getByText(/Can't display/)).toHaveCount(0);

  // Also open the load curve, because the chart library inserts its own DOM nodes.
  await openTab(page, "Performance");
  await expect(page.locator("figure canvas").first()).toBeVisible();
});

test.describe("a pane that throws while rendering", () => {
  test.use({ expectedFaults: /removeChild|not a child of this node/ });

  test("recovers automatically on the next update", async ({ page }) => {
    await openTemplate(page);
    // Emulates a browser extension that removed the DOM node that the next tab replaces.
    await page.locator("[data-region=pane]").evaluate((pane) => {
      const { removeChild } = Node.prototype;
      // The analysis can still update the pane before the click.
      let isClicked = false;
      pane.addEventListener("pointerdown", () => {
        isClicked = true;
      });
      Node.prototype.removeChild = function <Child extends Node>(this: Node, child: Child): Child {
        if (!isClicked || !pane.contains(this)) return removeChild.call(this, child) as Child;
        Node.prototype.removeChild = removeChild;
        throw new DOMException("The node to be removed is not a child of this node.", "NotFoundError");
      };
      // Record the error message when it appears. A metrics update can make the pane recover and remove it immediately.
      new MutationObserver((changes) => {
        const added = changes.flatMap((change) => [...change.addedNodes]);
        if (added.some((node) => /Can't display the analysis pane/.test(node.textContent ?? "")))
          document.documentElement.dataset["hadError"] = "true";
      }).observe(document.body, { childList: true, subtree: true });
    });
    await analysisTab(page, "Cost").click();
    await expect(page.locator("html")).toHaveAttribute("data-had-error", "true");
    await loadSlider(page).press("ArrowRight");
    await expect(page.getByText(/Can't display the analysis pane/)).toHaveCount(0);
    await expect(analysisTab(page, "Cost")).toBeVisible();
  });
});

/** Emulates browser translation: wraps every current and future text node in two font elements. */
function translate(): void {
  const translateNode = (text: Text): void => {
    const isExcluded = text.parentElement?.closest("font, script, style, svg, textarea, [translate=no]") !== null;
    if (isExcluded || text.data.trim() === "" || !text.isConnected) return;
    const [outer, inner] = [document.createElement("font"), document.createElement("font")];
    inner.textContent = `‹${text.data}›`;
    outer.append(inner);
    text.replaceWith(outer);
  };
  const translateIn = (root: Node): void => {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const texts = root instanceof Text ? [root] : [];
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode())
      if (node instanceof Text) texts.push(node);
    for (const text of texts) translateNode(text);
  };
  translateIn(document.body);
  new MutationObserver((changes) => {
    for (const { addedNodes } of changes) for (const node of addedNodes) translateIn(node);
  }).observe(document.body, { childList: true, subtree: true });
}
