import { diffArrays } from "diff";
import { describe, expect, it } from "vitest";
import { diffDesigns } from "#src/core/design/change.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { seededRandom } from "#src/core/util/random.ts";
import { findDifferences } from "#src/io/live-text/compare-text.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { readText } from "#src/io/live-text/read-text.ts";
import { contains, lineAt } from "#src/io/live-text/text-patches.ts";
import { nameKeyOf } from "#src/io/text-syntax/node-name-index.ts";
import { randomCanvasEdit, randomTextEdit } from "#tests/support/editor/random-edits.ts";
import { openText } from "#tests/support/editor/text-sync.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize, range, sampleOf } from "#tests/support/sample-size.ts";

const cases = [...realisticDesigns, ...generatedDesigns(bySize({ small: 2, full: 12 }))];
const sketches = cases.filter(({ fileName }) => fileName.endsWith(".txt"));

/** Lists the lines that name nothing that an edit changed, apart from positions and guessed calls. */
function untouchedLines(before: Design, after: Design): string[] {
  const { text, mentions, blocks } = readText(showText(before).text, before);
  const renamed = [...before.nodes].filter(([id, { name }]) => after.nodes.get(id)?.name !== name).map(([id]) => id);
  const names = new Set<string | undefined>();
  for (const id of [...findDifferences(before, after), ...renamed, ...movedEdges(before, after)])
    for (const { nodes, edges, journeys } of [before, after])
      for (const end of [
        id,
        edges.get(id)?.source,
        edges.get(id)?.target,
        journeys.get(id)?.source,
        nodes.get(id)?.parent,
      ])
        names.add(nameKeyOf(nodes.get(end ?? "") ?? {}));
  const touched = mentions.filter(
    ({ node, name }) => names.has(nameKeyOf({ name })) || names.has(nameKeyOf(before.nodes.get(node) ?? {})),
  );
  const ranges = touched.flatMap(({ at, body }) => [
    lineAt(text, at.from),
    ...(body ? [body] : []),
    ...blocks.map((block) => block.at).filter((block) => contains(block, at.from)),
  ]);
  // These lines name the design or a journey, and not a component.
  const lines = [...text.matchAll(/^(?!design |.*": \d).+$/gm)];
  return lines.filter(({ index }) => !ranges.some((each) => contains(each, index))).map(([line]) => line);
}

function movedEdges(before: Design, after: Design): string[] {
  const moved = diffDesigns(before, after).edges?.records.filter((each) => each.before?.target !== each.after?.target);
  return moved?.map(({ id }) => id) ?? [];
}

describe.each(range(bySize({ small: 1, full: 6 })))("random text and canvas edits, seed %i", (seed) => {
  it.each(sampleOf(cases, 2))("$id", async (sample) => {
    const random = seededRandom(1000 * seed + cases.indexOf(sample));
    const pane = await openText(
      sketches.includes(sample) ? editText(emptyDesign(), sample.text).design : sample.open(),
    );
    const history: { design: Design; text: string }[] = [];
    for (const _ of range(10)) {
      const before = { design: pane.design(), text: showText(pane.design()).text };
      const edit = random.below(2) === 0 ? randomCanvasEdit(before.design, random) : null;
      if (edit) pane.session.run(edit.label, edit.command, null);
      else pane.editor.dispatch({ changes: randomTextEdit(showText(before.design), random) });
      await pane.sync.endRun();
      // An invalid line isn't applied, and undo takes it back.
      if (!edit && pane.design() === before.design && pane.text() !== before.text) await pane.sync.undo();
      const [design, text] = [pane.design(), pane.text()];
      const context = `${edit?.label}\n${before.text}\n---\n${text}`;
      expect(findDifferences(readText(text, design).design, design), context).toEqual([]);
      expect(showText(design).text, context).toBe(text);
      const untouched = edit ? untouchedLines(before.design, design) : [];
      expect(
        diffArrays(untouched, text.split("\n")).filter(({ removed }) => removed),
        context,
      ).toEqual([]);
      if (design !== before.design) history.unshift(before);
    }
    expect(history.length).toBeGreaterThan(2);
    for (const before of history) {
      await pane.sync.undo();
      expect({ design: pane.design(), text: pane.text() }).toEqual(before);
    }
  });
});

describe("typing one character at a time equals pasting, and opening the file", () => {
  const modelOf = ({ nodes, edges, journeys, requirements }: Design) => ({
    nodes: [...nodes.values()].map(({ position: _position, size: _size, ...node }) => node),
    edges: [...edges.values()],
    journeys: [...journeys.values()],
    requirements,
  });
  it.each(sampleOf(sketches, 10))("$id", async ({ text, open }) => {
    const [typed, pasted] = [await openText(emptyDesign()), await openText(emptyDesign())];
    await typed.type(text);
    pasted.insert(text);
    await pasted.sync.flush();
    expect(typed.text()).toBe(text);
    expect(modelOf(typed.design())).toEqual(modelOf(pasted.design()));
    expect(modelOf(pasted.design())).toEqual(modelOf(open()));
  });
});
