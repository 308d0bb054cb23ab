import type { Design } from "#src/core/design/document.ts";
import { type Box, bottomOf, rightOf } from "#src/core/design/geometry/box.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { breakPolicies, wrapParagraph } from "#src/core/design/geometry/wrap-text.ts";
import type { JourneySequence } from "#src/core/results/journey-sequence.ts";
import { appendTo, ascending, joinNonEmpty, keyBy, maxOf, minOf, sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { type FrameContent, listRows, type RowContent, type RowList, type Span } from "./list-rows.ts";
import { placeRow, textBlock } from "./place-row.ts";
import { type RowLatencies, rowLatencies } from "./row-latencies.ts";
import { participantName } from "./row-text.ts";
import {
  type Participant,
  type RowLatency,
  type SequenceFrame,
  type SequenceLayout,
  type SequenceOptions,
  type SequenceRow,
  sequenceFonts,
  sequenceLineHeight,
  type TextBlock,
} from "./sequence-layout.ts";

/** On a phone, the column has space only for numbers. */
const latencyWidth = ({ width }: SequenceOptions): number => (width !== undefined && width < 560 ? 76 : 156);
const margin = 12;
const cardGap = { min: 4, usual: 28, max: 110 } as const;
const minDiagramWidth = 320;
const noLatencies: RowLatencies = { latencies: [], total: null, note: "" };

const covers = ({ start, end }: Span, index: number): boolean => start <= index && index < end;

/** Lays out a sequence diagram for the editor, images, and reports. */
export function layoutSequence(design: Design, sequence: JourneySequence, options: SequenceOptions): SequenceLayout {
  const list = listRows(design, sequence, options);
  const { isInteractive = false, range = { start: 0, end: list.rows.length } } = options;
  const shown = list.rows.slice(range.start, range.end);
  const hasColumn = options.showMetrics && shown.length > 0 && sequence.meanMs !== null;
  const times = options.showMetrics ? rowLatencies(list.rows, sequence.meanMs) : noLatencies;
  const columnWidth = hasColumn ? latencyWidth(options) : 0;
  const numberWidth = maxOf(shown, ({ number }) => textWidth(number, sequenceFonts.title.size, 600) + 12, 24);
  const numberX = margin + numberWidth / 2;
  const left = numberX + numberWidth / 2 + 4;

  const syncCount = list.rows.filter((row) => !row.isAfterResponse).length;
  const requests = list.rows.filter(
    (row) => row.parentKey === null && !row.isAfterResponse && row.step.call.target !== sequence.source,
  );
  // A rare call, such as a DNS lookup or a fallback, isn't the one that responds.
  const usual = requests.filter(({ step }) => step.visits >= 0.5);
  const request = covers(range, syncCount - 1) ? (usual.at(-1) ?? requests.at(-1)) : undefined;
  const groups = [
    ...(range.start === 0 || request !== undefined ? [[sequence.source]] : []),
    ...shown.flatMap(({ from, to }) => [from, to]),
    ...(request === undefined ? [] : [request.to]),
  ];
  const order = list.rows.flatMap(({ from, to }) => [from.join(), to.join()]);
  groups.sort(ascending((item) => order.indexOf(item.join())));
  const available = options.width === undefined ? null : options.width - columnWidth - margin;
  const byKey = placeParticipants(design, groups, left, available);
  const participants = [...byKey.values()];
  const headerHeight = maxOf(participants, ({ box }) => bottomOf(box)) + 10;
  const right = maxOf(participants, ({ box }) => rightOf(box), available ?? minDiagramWidth);
  const xOf = (nodeIds: readonly string[]): number => byKey.get(nodeIds.join())?.x ?? Number.NaN;

  const stack = createRowStack(design, list, times, { left, right, xOf, isInteractive, range }, headerHeight + 6);
  stack.addRows(range.start, Math.min(range.end, syncCount));
  const response = request === undefined ? null : placeResponse(xOf(request.to), xOf(request.from), stack.advance(38));
  const afterGap = stack.rows.size === 0 ? -6 : 6;
  const afterY = shown.some((row) => row.isAfterResponse) ? stack.advance(28 + afterGap) + afterGap : null;
  stack.addRows(Math.max(range.start, syncCount), range.end);
  const bottom = stack.advance(8) + 8;

  const latencyX = Math.ceil(maxOf(stack.contentBoxes(), (box) => rightOf(box) + 4, right + margin) - 1e-6);
  const width = latencyX + columnWidth;
  const notes = [
    shown.length === 0 && "This journey makes no calls.",
    range.end < syncCount && `Continues with step ${list.rows[range.end]?.number}.`,
    request !== undefined && times.note,
    options.footnote,
  ];
  const noteText = joinNonEmpty(notes, " ");
  const noteWidth = clamp(available ?? latencyX, minDiagramWidth, latencyX) - 3 * margin;
  const note = noteText === "" ? null : textBlock(noteText, sequenceFonts.chip, margin + 4, bottom + 8, noteWidth);
  const requestIndex = request === undefined ? -1 : list.rows.indexOf(request);
  const spans = [
    ...list.activations.filter(({ start }) => start !== requestIndex),
    { start: requestIndex, end: syncCount },
  ];
  const activations = spans.flatMap(({ start, end }) => {
    const participant = byKey.get(list.rows[start]?.to.join() ?? "");
    if (participant === undefined || start >= range.end || end <= range.start) return [];
    const y = (stack.rows.get(start)?.arrow.y ?? headerHeight + 4) - 4;
    const endY = (start === requestIndex ? response : stack.rows.get(end - 1))?.arrow.y ?? bottom - 6;
    return { participant, box: { x: participant.x - 3.5, y, width: 7, height: endY + 6 - y } };
  });
  const afterTitle = requests.length === 0 ? "Async" : "After the response";
  return {
    width,
    height: note === null ? bottom : bottomOf(note.box) + 8,
    headerHeight,
    numberX,
    latencyX,
    isInteractive,
    participants,
    rows: [...stack.rows.values()].map((row) => ({ ...row, box: { ...row.box, width } })),
    frames: stack.frames.toReversed(),
    activations,
    response,
    total: hasColumn ? times.total : null,
    after:
      afterY === null
        ? null
        : {
            box: { x: 0, y: afterY, width, height: bottom - afterY },
            title: textBlock(afterTitle, sequenceFonts.title, margin + 4, afterY + 9),
          },
    note,
  };
}

function placeResponse(fromX: number, toX: number, top: number): SequenceLayout["response"] {
  const x = fromX - 8 - textWidth("Response", sequenceFonts.label.size);
  return { arrow: { fromX, toX, y: top + 26 }, labelBlock: textBlock("Response", sequenceFonts.label, x, top + 6) };
}

/** Finds the narrowest card that fits a name on two lines. Longer names get more lines. */
function wrapName(name: string): TextBlock {
  const font = sequenceFonts.name;
  const fits = (width: number): boolean => {
    const lines = wrapParagraph(name, font, () => width, breakPolicies[width < 84 ? "atBlanks" : "atSigns"]);
    return lines.length <= 2 && lines.every((line) => textWidth(line, font.size, font.weight) <= width);
  };
  return textBlock(name, font, 0, 0, [52, 60, 68, 76, 84, 96, 112].find(fits) ?? 132);
}

function placeParticipants(
  design: Design,
  groups: readonly (readonly string[])[],
  left: number,
  right: number | null,
): ReadonlyMap<string, Participant> {
  const cards = [...keyBy(groups, (ids) => ids.join()).values()].map((nodeIds) => {
    const name = participantName(design, nodeIds);
    const { lines, box } = wrapName(name);
    return { nodeIds, name, lines, width: 2 * Math.ceil(Math.max(58, box.width + 8) / 2) };
  });
  const height = 32 + sequenceLineHeight * maxOf(cards, ({ lines }) => lines.length);
  const spare = right === null ? cardGap.usual * (cards.length + 1) : right - left - sumBy(cards, ({ width }) => width);
  // The first gap is wider if there's space, because it has the labels of the request and the response.
  const extra = Math.floor(Math.max(0, Math.min(cardGap.usual, spare - cardGap.min * cards.length)));
  const gap = Math.floor(Math.max(cardGap.min, Math.min(cardGap.max, (spare - extra) / cards.length)));
  let x = Math.ceil(left) + 0.5;
  return new Map(
    cards.map(({ width, ...card }, index) => {
      const box = { x, y: 10.5, width, height };
      x += width + gap + (index === 0 ? extra : 0);
      return [card.nodeIds.join(), { ...card, box, x: box.x + width / 2 }];
    }),
  );
}

interface Columns {
  readonly left: number;
  readonly right: number;
  readonly xOf: (nodeIds: readonly string[]) => number;
  readonly isInteractive: boolean;
  readonly range: Span;
}

/** Stacks rows and their frames from top to bottom. */
function createRowStack(design: Design, list: RowList, times: RowLatencies, columns: Columns, top: number) {
  const rows = new Map<number, SequenceRow>();
  /** Inner frames come first. */
  const closedFrames: SequenceFrame[] = [];
  const openBranches = new Map<FrameContent, { readonly y: number; readonly title: TextBlock | null }[]>();
  let nextY = top;

  /** Reserves a height and returns its top. */
  function advance(height: number): number {
    nextY += height;
    return nextY - height;
  }

  function addRows(start: number, end: number): void {
    for (const [index, row] of [...list.rows.entries()].slice(start, end)) {
      const frames = list.frames.filter((frame) => covers(frame, index));
      for (const frame of frames.toReversed()) openBranch(frame, row, index);
      addRow(row, index, frames);
      for (const frame of frames) if (index === Math.min(frame.end, end) - 1) closeFrame(frame);
    }
  }

  function contentBoxes(): readonly Box[] {
    const rowBoxes = [...rows.values()].flatMap(({ labelBlock, chips, arrow: { fromX, toX, y } }) => [
      ...[labelBlock, ...chips].map(({ box }) => box),
      { x: Math.min(fromX, toX) - 10, y, width: Math.abs(toX - fromX) + 20, height: 0 },
    ]);
    return [...rowBoxes, ...closedFrames.map(({ box }) => box)];
  }

  function openBranch(frame: FrameContent, row: RowContent, index: number): void {
    const isFirst = index === Math.max(frame.start, columns.range.start);
    const branch = frame.branches.find((each) => covers(each, index));
    if (branch === undefined || (!isFirst && branch.start !== index)) return;
    const text = branch.title || (isFirst ? (frame.branches[0]?.title ?? "") : "");
    const y = advance(text === "" ? 3 : 20) + 2;
    const title = text === "" ? null : textBlock(text, sequenceFonts.title, columns.xOf(row.from) + 10, y + 5);
    appendTo(openBranches, frame, { y, title });
  }

  function closeFrame(frame: FrameContent): void {
    const branches = openBranches.get(frame) ?? [];
    const [y = 0, ...dividers] = branches.map((branch) => branch.y);
    const titles = branches.flatMap(({ title }) => title ?? []);
    const boxes = [...contentBoxes().filter((box) => box.y > y), ...titles.map(({ box }) => box)];
    const x = Math.max(columns.left - 2, minOf(boxes, (box) => box.x) - 6);
    const box = { x, y, width: maxOf(boxes, rightOf) + 6 - x, height: advance(6) + 2 - y };
    closedFrames.push({ type: frame.type, box, titles, dividers });
  }

  function addRow(row: RowContent, index: number, frames: readonly FrameContent[]): void {
    const { left, right, xOf, isInteractive } = columns;
    const { step, hops, number, label, isAfterResponse } = row;
    const active = list.activations.filter((span) => covers(span, index));
    const activeXs = active.map(({ start }) => xOf(list.rows[start]?.to ?? []));
    const sides = { left: left + 6 * frames.length, right: right + 6 - 6 * frames.length };
    const placed = placeRow(
      row,
      { ...sides, top: nextY, fromX: xOf(row.from), toX: xOf(row.to), activeXs },
      isInteractive,
    );
    const height = maxOf(placed.chips, ({ box }) => bottomOf(box) + 2, placed.arrow.y + 11) - nextY;
    const latency = times.latencies[index] ?? null;
    const context = frames.map(({ branches }) => branches.find((each) => covers(each, index))?.title || "In parallel");
    rows.set(index, {
      ...placed,
      key: step.key,
      number,
      call: step.call,
      hops: hops.map(({ call }) => call),
      label,
      spokenText: describeRow(design, row, context, latency),
      isAfterResponse,
      latency,
      box: { x: 0, y: advance(height), width: 0, height },
    });
  }

  return { rows, frames: closedFrames, advance, addRows, contentBoxes };
}

function describeRow(design: Design, row: RowContent, context: readonly string[], latency: RowLatency | null): string {
  const [from, to] = [row.from, row.to].map((ids) => participantName(design, ids));
  return joinNonEmpty(
    [
      `Step ${row.number}: ${row.label}`,
      `${from} to ${to}`,
      ...context.map((title) => title.toLowerCase()),
      ...[...row.conditions, ...row.details].map(({ text }) => text),
      row.isAfterResponse && "async",
      latency && `${latency.isInTotal ? "adds" : "takes"} ${latency.text.replace("+", "")} ms`,
      latency?.isSlowest && "slowest",
    ],
    ", ",
  );
}
