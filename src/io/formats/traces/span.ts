import type { SourceLocation } from "#src/io/import/imported-graph.ts";

export type SpanKind = "server" | "client" | "producer" | "consumer" | "internal";

export type Attributes = ReadonlyMap<string, string>;

/** A span in any trace format. Its name and attributes can contain secrets, so never copy them to the graph as is. */
export interface Span {
  readonly traceId: string;
  /** IDs are prefixed with the trace ID, because links cross traces. */
  readonly id: string;
  readonly parentId: string | null;
  /** True if the parent doesn't wait for this span (`FOLLOWS_FROM`). */
  readonly isFollower: boolean;
  readonly linkedIds: readonly string[];
  readonly service: string;
  readonly name: string;
  /** Null if the span doesn't state it. */
  readonly kind: SpanKind | null;
  /** By the clock of the span's own process, which can be skewed against the others. */
  readonly startMs: number;
  readonly durationMs: number;
  readonly isError: boolean;
  readonly samplingRate: number | undefined;
  readonly attributes: Attributes;
  readonly resource: Attributes;
  readonly at: SourceLocation | undefined;
}

/** Returns the value of the first of these attributes that is set. Semantic conventions renamed most of them. */
export function attributeOf(attributes: Attributes, ...keys: readonly string[]): string | undefined {
  for (const key of keys) {
    const value = attributes.get(key);
    if (value !== undefined) return value;
  }
  return undefined;
}

export function endOf({ startMs, durationMs }: Pick<Span, "startMs" | "durationMs">): number {
  return startMs + durationMs;
}
