import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { gridLayout } from "#src/core/design/layout/grid-layout.ts";
import { withPlacements } from "#src/core/design/placements.ts";
import { indexById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";
import { applyBlock } from "#src/io/text-syntax/proposals/apply-block.ts";
import { findProposalBlocks } from "#src/io/text-syntax/proposals/find-blocks.ts";
import type { Lesson, LessonFix } from "./lesson.ts";

/** The canvas beside a lesson's pane on a laptop, in px. */
const canvasSize = { width: 1000, height: 560 };

/**
 * Returns the lesson's design with its scenario, and with the fix if there is one. It throws on a warning too, because
 * a setting that isn't read would change what the lesson teaches.
 */
export function buildLessonDesign(lesson: Lesson, fix: LessonFix | null): Design {
  const read = openText(lesson.id, lesson.design);
  if (!read.ok) throw new Error(read.problem[0]?.message);
  const [note] = read.notes ?? [];
  if (note !== undefined) throw new Error(note.message);
  const edited = fix === null ? read.value : withEdit(read.value, fix.edit);
  const placement = gridLayout(edited, { isContainer: kindDirectory.isContainer, target: canvasSize });
  const scenarios = lesson.event?.type === "scenario" ? [{ id: "lesson", effects: lesson.event.effects }] : [];
  return {
    ...withPlacements(edited, placement),
    name: fix === null ? lesson.topic : `${lesson.topic}: ${fix.title}`,
    scenarios: indexById(scenarios),
  };
}

function withEdit(design: Design, edit: string): Design {
  const [block] = findProposalBlocks(`proposal "Fix" {\n${edit}\n}`);
  const applied = applyBlock(design, required(block, "proposal block"));
  if (!applied.ok) throw new Error(applied.problem.message);
  const [warning] = applied.value.warnings;
  if (warning !== undefined) throw new Error(warning.text);
  return applied.value.design;
}
