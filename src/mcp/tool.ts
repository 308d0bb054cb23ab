import type { ExportOptions } from "#src/api/export-design.ts";
import type { CalibrateOptions, EditOptions, SimulateOptions, WhatIfOptions } from "#src/api/types.ts";
import type { UnknownRecord } from "#src/core/util/collections.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import type { LinkExtra } from "#src/io/outgoing-design.ts";
import type { McpEnvironment } from "./file-access.ts";
import type { InputName } from "./inputs.ts";
import type { DesignArguments } from "./load-design.ts";

export interface ToolArguments
  extends DesignArguments,
    SimulateOptions,
    ExportOptions,
    EditOptions,
    Partial<Record<"allRisks" | "preview" | "overwrite", boolean>>,
    WhatIfOptions,
    Omit<CalibrateOptions, "results" | "replace" | "journey">,
    Partial<
      Record<"detail" | "words" | "kind" | "without" | "replaces" | "source" | "out" | "format" | "origin", string>
    > {
  readonly before?: object | string;
  readonly results?: readonly string[];
  readonly include?: readonly LinkExtra[];
  readonly headroom?: number;
  readonly steps?: boolean;
  readonly step?: number;
}

/** Maximum text lengths. A full analysis is more than 10× a summary, and wouldn't fit in a conversation. */
export const maxResponseChars = { summary: 4000, detailed: 12_000, complete: 100_000 };

export interface ToolContext extends McpEnvironment {
  /** The space for the response's text. */
  readonly maxChars: number;
  /** Notifies the client, if it asked for progress. `total` is null if it's unknown. */
  readonly reportProgress: (done: number, total: number | null) => void;
}

export interface ToolResponse {
  /** Put the most important lines first, because long responses are truncated. */
  readonly lines: readonly string[];
  /** The structured result, which must match the tool's `outputs`. */
  readonly data: UnknownRecord;
  /** A design file or an export that the caller asked for. It's never truncated. */
  readonly attachment?: string;
  readonly png?: Uint8Array | null;
}

export interface Tool {
  readonly title: string;
  readonly description: string;
  readonly argumentNames: readonly InputName[];
  readonly required?: readonly InputName[];
  /** The JSON Schema of each field in the response's `data`. */
  readonly outputs: Readonly<Record<string, object>>;
  /** The fields that every response has. Defaults to none. */
  readonly requiredOutputs?: readonly string[];
  readonly writes?: true;
  readonly maxChars?: number;
  readonly handler: (args: ToolArguments, context: ToolContext) => Promise<ToolResponse>;
}

/** Yields to the event loop during a search, so that the server can answer other calls and cancel this one. */
export async function runCancelable<Output>(
  work: Generator<Progress, Output, undefined>,
  { signal }: ToolArguments,
  { reportProgress }: ToolContext,
): Promise<Output> {
  for (;;) {
    const next = work.next();
    if (next.done) return next.value;
    reportProgress(next.value.done, next.value.total);
    await new Promise((resolve) => setImmediate(resolve));
    signal?.throwIfAborted();
  }
}
