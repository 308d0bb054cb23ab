import { describeType, nodeCaption } from "#src/analysis/appearance/node-appearance.ts";
import { isAutoSized } from "#src/analysis/compile/auto-size.ts";
import { displayedSettings } from "#src/core/component-api/displayed-settings.ts";
import type { DesignNode, Position } from "#src/core/design/document.ts";
import { nodeName, recordName } from "#src/core/design/names.ts";
import { ascending, definedFields, findById } from "#src/core/util/collections.ts";
import { formatMoney, inSentence } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { ComparedVersion, VersionPair } from "./compared-version.ts";
import { type DesignChange, describeChangedFields, findEditedRecords, recordsOnlyIn } from "./design-change.ts";
import { describeSettingChanges } from "./setting-changes.ts";

/** Finds added, removed, and changed components. `findMoves` reports position changes. */
export function findNodeChanges(compared: VersionPair): readonly DesignChange[] {
  const { before, after } = compared;
  const [earlier, later] = [before.design.nodes, after.design.nodes];
  return [
    ...recordsOnlyIn(later, earlier).map((node) => describeAddedOrRemoved("new", node, after, compared)),
    ...recordsOnlyIn(earlier, later).map((node) => describeAddedOrRemoved("gone", node, before, compared)),
    ...findEditedRecords(
      earlier,
      later,
      (previous, node) => describeNodeChanges(previous, node, compared),
      (node, previous) => ({
        subject: recordName(node),
        ...definedFields({ markerText: describeSwap(previous, node) }),
        elementIds: [node.id],
      }),
    ),
  ];
}

/** A new product or machine changes many settings, so its name stands for them. */
function describeSwap(previous: DesignNode, node: DesignNode): string | undefined {
  const machine = node.settings?.["machine"];
  const isNewMachine = typeof machine === "string" && machine !== previous.settings?.["machine"];
  if (node.product !== undefined && node.product !== previous.product) return `now ${node.product}`;
  return isNewMachine ? machine : undefined;
}

/** Describes a component that exists in only one of the designs. */
function describeAddedOrRemoved(
  changeType: "new" | "gone",
  node: DesignNode,
  { report }: ComparedVersion,
  { catalog }: VersionPair,
): DesignChange {
  const kind = catalog.get(node.kind);
  const base = { changeType, subject: recordName(node), elementIds: [node.id] };
  if (kind === undefined) return { ...base, description: "" };
  const hitRatio = findById(report?.nodes, node.id)?.cache?.hitRatio ?? kind.hitRatio(node.settings ?? {}) ?? 0;
  if (changeType === "new" && kind.category === "cache" && hitRatio > 0)
    return { ...base, description: `serves ${formatFraction(hitRatio)} reads`, isSentence: true };
  return {
    ...base,
    description: describeType(kind, nodeCaption(node, kind).replace("Auto-sized", "auto-sized")),
    isAside: true,
  };
}

const maxDenominator = 20;

/** Formats a fraction as "4 of 5" or "19 of 20". Falls back to a percentage if no small denominator is exact. */
function formatFraction(fraction: number): string {
  for (let denominator = 1; denominator <= maxDenominator; denominator += 1) {
    const numerator = Math.round(fraction * denominator);
    if (Math.abs(numerator / denominator - fraction) < 1e-9)
      return denominator === 1 ? "all" : `${numerator} of ${denominator}`;
  }
  return `${Math.floor(fraction * 100)}% of`;
}

function describeNodeChanges(
  previous: DesignNode,
  current: DesignNode,
  { before, after, catalog }: VersionPair,
): readonly string[] {
  const kind = catalog.get(current.kind);
  const renamed = recordName(previous) === recordName(current) ? [] : [`renamed from ${recordName(previous)}`];
  const settingsOf = (node: DesignNode) => ({
    ...(kind && displayedSettings(kind, node.settings)),
    ...(kind && isAutoSized(node, kind) && { instances: "auto" }),
  });
  const isEdited = (name: string): boolean => !sameJson(previous.settings?.[name], current.settings?.[name]);
  const form = (kind?.form ?? [])
    // A capacity that follows from other settings is a result, which also depends on the component's calls.
    .filter(({ name }) => name !== "capacityPerSecond" || isEdited(name))
    // List the edited settings before those that follow from them.
    .toSorted(ascending(({ name }) => (isEdited(name) ? 0 : 1)));
  const settings =
    previous.kind !== current.kind
      ? [
          `${inSentence(catalog.get(previous.kind)?.title ?? previous.kind)} → ${inSentence(kind?.title ?? current.kind)}`,
        ]
      : describeSettingChanges(form, settingsOf(previous), settingsOf(current));
  return [
    ...renamed,
    ...settings,
    ...(previous.parent === current.parent
      ? []
      : [
          current.parent === undefined
            ? `moved out of ${nodeName(before.design, previous.parent ?? "")}`
            : `moved into ${nodeName(after.design, current.parent)}`,
        ]),
    ...(previous.monthlyCost === current.monthlyCost
      ? []
      : [`monthly cost ${formatPrice(previous)} → ${formatPrice(current)}`]),
    ...(previous.product === current.product || renamed.length > 0 ? [] : [describeProductChange(previous, current)]),
    ...describeChangedFields(previous, current, {
      ranges: "uncertainty ranges changed",
      traits: "traits changed",
      measurements: "measurements changed",
      reason: "rationale changed",
      failureAnswers: "failure drill answers changed",
    }),
  ];
}

function describeProductChange({ product: previous }: DesignNode, { product: current }: DesignNode): string {
  if (previous === undefined) return `now uses ${current}`;
  return current === undefined ? `no longer uses ${previous}` : `product ${previous} → ${current}`;
}

const formatPrice = ({ monthlyCost }: DesignNode): string =>
  monthlyCost === undefined ? "list price" : formatMoney(monthlyCost);

interface Positioned {
  readonly position?: Position;
  readonly size?: unknown;
  readonly parent?: string;
}

/** Counts moved components and notes in one change, because positions don't affect metrics. */
export function findMoves({ before, after }: VersionPair): readonly DesignChange[] {
  const [earlier, later] = [before.design, after.design];
  const movedNodes = [...later.nodes].filter(([id, node]) => isMoved(earlier.nodes.get(id), node));
  const notes = [...later.annotations].filter(([id, note]) => isMoved(earlier.annotations.get(id), note));
  const pluralize = (count: number, noun: string) => (count === 0 ? [] : [formatQuantity(count, noun)]);
  const subject = joinWithAnd([...pluralize(movedNodes.length, "component"), ...pluralize(notes.length, "note")]);
  if (subject === "") return [];
  const at = [...movedNodes, ...notes].map(([id]) => id);
  return [{ changeType: "changed", subject, description: "moved", isSentence: true, elementIds: at, isUnmarked: true }];
}

/** Whether an item moved or was resized. Ignores one that changed groups, because its position always changes too. */
function isMoved(previous: Positioned | undefined, current: Positioned): boolean {
  if (previous === undefined || previous.parent !== current.parent) return false;
  return !sameJson(previous.position, current.position) || !sameJson(previous.size, current.size);
}
