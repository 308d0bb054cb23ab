import type { Box } from "#src/core/design/geometry/box.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { SequenceCall } from "#src/core/results/journey-sequence.ts";

export interface SequenceOptions {
  /** The width to fill. The layout is wider if its content needs more. */
  readonly width?: number;
  readonly showMetrics: boolean;
  /** Marks the calls to those that are overloaded. */
  readonly nodes?: readonly NodeReport[] | undefined;
  /** The `toggle` keys of the chips that are expanded. */
  readonly expanded?: ReadonlySet<string>;
  /** Expands all async work. */
  readonly showAsyncCalls?: boolean;
  /** Folds the calls that are nested deeper. The source's calls have a depth of 1. */
  readonly maxDepth?: number;
  /** The key of a row that `maxDepth` never hides. */
  readonly visibleKey?: string | undefined;
  /** Ends the note below the diagram. */
  readonly footnote?: string;
  /** Marks assumed writes and expandable chips. */
  readonly isInteractive?: boolean;
  /** Lays out only these rows and their participants. `end` is exclusive. */
  readonly range?: { readonly start: number; readonly end: number };
}

export interface TextBlock {
  readonly lines: readonly string[];
  readonly box: Box;
}

export interface Participant extends TextBlock {
  /** Identical copies share a participant. */
  readonly nodeIds: readonly string[];
  readonly name: string;
  /** The position of the lifeline. */
  readonly x: number;
}

export interface SequenceChip {
  readonly text: string;
  readonly box: Box;
  /** The key to add to or remove from `expanded`. */
  readonly toggle?: string;
  readonly isExpanded?: boolean;
  readonly isOverload?: boolean;
}

export interface RowLatency {
  /** In milliseconds. It starts with "+" if it counts toward the total. */
  readonly text: string;
  /** The bar's offset and length, as fractions of the axis. */
  readonly start: number;
  readonly length: number;
  readonly isInTotal: boolean;
  readonly isSlowest: boolean;
}

export interface SequenceRow {
  /** The connections from the source to the call, so it's the same after a reorder. */
  readonly key: string;
  /** Such as "4", or "1–3" if the row passes through two components. */
  readonly number: string;
  /** The call that starts the arrow. Its `edge` is empty in row 0, which is the source's own time. */
  readonly call: SequenceCall;
  /** `call`, and the calls of the components that it passes through. The last one ends the arrow. */
  readonly hops: readonly SequenceCall[];
  readonly label: string;
  readonly spokenText: string;
  readonly isAfterResponse: boolean;
  readonly latency: RowLatency | null;
  /** Spans the layout's width. */
  readonly box: Box;
  readonly labelBlock: TextBlock;
  readonly arrow: SequenceArrow;
  readonly chips: readonly SequenceChip[];
}

export interface SequenceArrow {
  readonly fromX: number;
  readonly toX: number;
  readonly y: number;
}

export interface SequenceFrame {
  readonly type: "parallel" | "alternatives";
  readonly box: Box;
  readonly titles: readonly TextBlock[];
  /** The y positions between branches. */
  readonly dividers: readonly number[];
}

/** All positions are in pixels from the top left corner of the header. */
export interface SequenceLayout {
  readonly width: number;
  readonly height: number;
  readonly headerHeight: number;
  /** The center of the row numbers. */
  readonly numberX: number;
  /** The left side of the latency column. It equals `width` if metrics are hidden. */
  readonly latencyX: number;
  readonly isInteractive: boolean;
  readonly participants: readonly Participant[];
  readonly rows: readonly SequenceRow[];
  readonly frames: readonly SequenceFrame[];
  readonly activations: readonly { readonly participant: Participant; readonly box: Box }[];
  readonly response: { readonly arrow: SequenceArrow; readonly labelBlock: TextBlock } | null;
  /** The sum of the rows in milliseconds, such as "540.2". Null if it's hidden or unbounded. */
  readonly total: string | null;
  /** The band of async work. */
  readonly after: { readonly box: Box; readonly title: TextBlock } | null;
  /** Explains the times, or why there are no times or calls. */
  readonly note: TextBlock | null;
}

export const sequenceFonts = {
  name: { size: 11.5, weight: 600 },
  label: { size: 12.5 },
  chip: { size: 11.5 },
  title: { size: 11.5, weight: 600 },
} as const;

export const sequenceLineHeight = 14;
