/** A Playwright page, or a driver of another browser. */
interface Page {
  evaluate<Value>(script: () => Value): Promise<Value>;
}

interface MeasuredName {
  readonly name: string;
  /** In screen pixels. 0 if the card shows no name. */
  readonly fontSize: number;
  /** False if the text is truncated, leaves its card or the canvas, or is under a toolbar, a badge, or another card. */
  readonly isWhole: boolean;
}

/** Measures the name on each rendered card. Offscreen cards aren't rendered, so also check the count. */
function measureNames(page: Page): Promise<readonly MeasuredName[]> {
  return page.evaluate(() => {
    const canvas = document.querySelector("[aria-label=Canvas]")?.getBoundingClientRect() ?? new DOMRect();
    const cards = [
      ...document.querySelectorAll<HTMLElement>(".react-flow__node-component, .react-flow__node-collapsed"),
    ];
    const obstacles = [...cards, ...document.querySelectorAll("[data-over-drawing], [data-step], [data-tag]")];
    return cards.map((card) => {
      const label = card.querySelector<HTMLElement>("[data-name]");
      if (label === null) return { name: card.dataset["id"] ?? "", fontSize: 0, isWhole: false };
      const name = label.dataset["name"] ?? "";
      const box = card.getBoundingClientRect();
      const fontSize = (Number.parseFloat(getComputedStyle(label).fontSize) * box.width) / card.offsetWidth;
      const range = document.createRange();
      range.selectNodeContents(label);
      const text = range.getBoundingClientRect();
      // A text box has about 0.2 em of empty space above its tallest letters.
      const { left, right, bottom } = text;
      const top = text.top + 0.2 * fontSize;
      const isIn = (area: DOMRect) =>
        left >= area.left && right <= area.right && top >= area.top && bottom <= area.bottom;
      const isCovered = obstacles.some((obstacle) => {
        const other = obstacle.getBoundingClientRect();
        return (
          obstacle !== card && left < other.right && other.left < right && top < other.bottom && other.top < bottom
        );
      });
      const hasAllText = label.innerText.replace(/\s/g, "") === name.replace(/\s/g, "");
      return { name, fontSize, isWhole: hasAllText && isIn(box) && isIn(canvas) && !isCovered };
    });
  });
}

/** Returns the names that are whole and at least `minFontSize` pixels. */
export async function legibleNames(page: Page, minFontSize = 10): Promise<readonly string[]> {
  const names = await measureNames(page);
  return names.filter(({ fontSize, isWhole }) => isWhole && fontSize >= minFontSize - 0.001).map(({ name }) => name);
}
