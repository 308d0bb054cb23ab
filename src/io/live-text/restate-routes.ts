import { listedCalls } from "#src/core/design/route.ts";
import { type Comparison, compareText, findMismatches } from "./compare-text.ts";
import { readText } from "./read-text.ts";
import { restateJourneys } from "./restate-facts.ts";
import { applyPatches, insert, type Patch, sliceOf } from "./text-patches.ts";
import type { Reading } from "./text-view.ts";
import { writeRouteCall } from "./write-lines.ts";

/** Returns the blocks whose calls differ from their journeys'. */
function outdatedBlocks({ design, wanted, blocks }: Comparison): Reading["blocks"] {
  if (blocks.length === 0) return [];
  const mismatches = findMismatches(design, wanted, "journeys");
  return blocks.filter(({ journey }) => mismatches.get(journey)?.some(({ path }) => path === "route"));
}

/** Adds a line to a block for each connection that joined its route, so that the block keeps its wording. */
export function addJoinedCalls(comparison: Comparison): readonly Patch[] {
  const { text, design, wanted, nameOf } = comparison;
  return outdatedBlocks(comparison).flatMap(({ journey: id, at }) => {
    const lines = (wanted.journeys.get(id)?.route ?? []).flatMap(({ caller, calls }) => {
      const written = listedCalls(design.journeys.get(id) ?? {}, caller) ?? calls;
      const joined = calls.filter((call) => call.joined && written.every(({ edge }) => edge !== call.edge));
      return joined.map((call) => `${nameOf(caller)} -> ${writeRouteCall(wanted, call, true, nameOf)}`);
    });
    const block = sliceOf(text, at);
    if (lines.length === 0 || !block.endsWith("}")) return [];
    const body = block.slice(0, -1).trimEnd();
    const separator = block.includes("\n") ? "\n  " : "; ";
    return insert(at.from + body.length, lines.map((line) => separator + line).join(""));
  });
}

/**
 * Updates the blocks whose calls a typed connection changed. The next edit would otherwise read the old lines as the
 * journey's own values. A block that the user is editing stays as typed.
 */
export function followTypedConnections(before: Reading, typed: Comparison): readonly Patch[] {
  const untouched = new Set(before.blocks.map(({ at }) => sliceOf(before.text, at)));
  const candidates = typed.blocks.filter(({ at }) => untouched.has(sliceOf(typed.text, at)));
  const outdated = { ...typed, blocks: outdatedBlocks({ ...typed, blocks: candidates }) };
  if (outdated.blocks.length === 0) return [];
  const added = addJoinedCalls(outdated);
  const patched = compareText(readText(applyPatches(typed.text, added), typed.wanted), typed.wanted);
  return outdatedBlocks(patched).length === 0 ? added : restateJourneys(outdated);
}
