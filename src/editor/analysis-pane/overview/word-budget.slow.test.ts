// @vitest-environment dom
import { act, screen, waitFor } from "@testing-library/react";
import { expect, test } from "vitest";
import type { Session } from "#src/editor/session/session.ts";
import hiddenStyles from "#src/editor/widgets/visually-hidden.module.css";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { find } from "#tests/support/dom/user.ts";
import { realisticDesigns, reviewedDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { sampleOf } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

/** Returns the text that a sighted user sees, including the values of fields. */
function visibleText(node: Node): string {
  if (node instanceof HTMLInputElement) return ` ${node.value || node.placeholder} `;
  if (!(node instanceof HTMLElement)) return node.nodeType === Node.TEXT_NODE ? (node.textContent ?? "") : "";
  if (node.hidden || node.className === hiddenStyles["hidden"]) return "";
  const text = Array.from(node.childNodes, visibleText).join("");
  return node.matches("bdi, span:not([aria-hidden], [translate])") ? text : ` ${text} `;
}

function wordsIn(elements: readonly Element[]): readonly string[] {
  const words = elements.flatMap((element) => visibleText(element).split(/\s+/));
  return words.filter((word) => /[\p{L}\d]/u.test(word));
}

async function settledOverview(session: Session): Promise<HTMLElement> {
  await waitFor(() => {
    const { report, load, pendingRiskChecks, isRefining } = session.getState();
    expect([report?.load, pendingRiskChecks, isRefining]).toEqual([load, 0, false]);
  });
  await find("button", /^\d+ assumptions?/);
  const overview = await find("tabpanel", "Overview");
  await waitFor(() => expect(overview).not.toHaveTextContent("Checking fixes"));
  return overview;
}

function wordsBeforeTiles(): readonly string[] {
  const tiles = screen.getByRole("list", { name: "Key metrics" });
  const blocks = [...(tiles.parentElement?.children ?? [])];
  return wordsIn(blocks.slice(0, blocks.indexOf(tiles)));
}

test.each(sampleOf([...realisticDesigns, ...reviewedDesigns], 11))(
  "at most 45 words precede the tiles of $id, at 1× and 10×",
  async ({ open }) => {
    const { session } = await renderEditor(open(), { analyses: ["fixes"] });
    for (const load of [1, 10]) {
      act(() => session.setLoad(load));
      await settledOverview(session);
      if (session.getState().headline?.verdict.overloaded) await find("list", "Fixes");
      const words = wordsBeforeTiles();
      expect.soft(words.length, `${load}×: ${words.join(" ")}`).toBeLessThanOrEqual(45);
      expect(words.length).toBeGreaterThan(3);
    }
  },
);

test("the Overview of the README's sketch has at most 95 words and numbers", async () => {
  const design = sketchFrom("users 1k/s -> lb -> api x4 -> redis, postgres");
  const { session } = await renderEditor(design, { analyses: ["fixes", "likely", "questionCount"] });
  const overview = await settledOverview(session);
  await waitFor(() => expect(overview.querySelector("[aria-busy=true], [data-ranges=false]")).toBeNull());
  const words = wordsIn([overview]);
  expect(words).toEqual(expect.arrayContaining(["throughput", "risks", "Journeys"]));
  expect(words.length, words.join(" ")).toBeLessThanOrEqual(95);
});
