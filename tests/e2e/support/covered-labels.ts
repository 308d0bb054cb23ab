import type { Page } from "@playwright/test";

/** Returns the text of each connection label that overlaps a card, a card's tag or step, or another label. */
export function coveredLabels(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const labels = [...document.querySelectorAll("[data-label-of]")];
    const cards = document.querySelectorAll(
      ".react-flow__node:not(.react-flow__node-container), [data-tag], [data-step]",
    );
    const overlaps = (first: Element, second: Element): boolean => {
      const one = first.getBoundingClientRect();
      const other = second.getBoundingClientRect();
      return one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;
    };
    return labels
      .filter((label) => [...cards, ...labels].some((other) => other !== label && overlaps(label, other)))
      .map((label) => label.textContent);
  });
}
