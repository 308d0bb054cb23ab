/** A span in the form that is quickest to write. Times are in milliseconds. */
export interface TestSpan {
  readonly id: string;
  readonly parent?: string;
  readonly trace?: string;
  readonly service: string;
  readonly name?: string;
  readonly kind?: "server" | "client" | "producer" | "consumer" | "internal";
  readonly start: number;
  readonly ms: number;
  readonly isError?: boolean;
  readonly followsParent?: boolean;
  readonly link?: { readonly trace: string; readonly id: string };
  readonly traceState?: string;
  readonly tags?: Readonly<Record<string, string | number>>;
}

const epochMs = 1_700_000_000_000;
const otlpKinds = ["internal", "server", "client", "producer", "consumer"];

/** Returns the response of Jaeger's `/api/traces`. */
export function toJaeger(spans: readonly TestSpan[]): object {
  const data = spans.map(({ id, parent, trace = "1", service, name = "work", kind, link, ...span }) => ({
    traceID: trace,
    processes: { p1: { serviceName: service } },
    spans: [
      {
        traceID: trace,
        spanID: id,
        operationName: name,
        references: [
          ...(parent
            ? [{ refType: span.followsParent ? "FOLLOWS_FROM" : "CHILD_OF", traceID: trace, spanID: parent }]
            : []),
          ...(link ? [{ refType: "FOLLOWS_FROM", traceID: link.trace, spanID: link.id }] : []),
        ],
        startTime: Math.round((epochMs + span.start) * 1000),
        duration: Math.round(span.ms * 1000),
        tags: Object.entries({
          "span.kind": kind,
          error: span.isError,
          "w3c.tracestate": span.traceState,
          ...span.tags,
        }).map(([key, value]) => ({
          key,
          value,
        })),
        processID: "p1",
      },
    ],
  }));
  return { data };
}

/** Returns OTLP's `resourceSpans`, with one item for each span. */
export function toOtlp(spans: readonly TestSpan[]): readonly object[] {
  const nanos = (ms: number): string => `${Math.round((epochMs + ms) * 1000)}000`;
  const attributes = (tags: TestSpan["tags"] = {}) =>
    Object.entries(tags).map(([key, value]) => ({
      key,
      value: typeof value === "number" ? { intValue: String(value) } : { stringValue: value },
    }));
  return spans.map(
    ({ id, parent = "", trace = "1", service, name = "work", kind, start, ms, isError, link, tags, traceState }) => ({
      resource: { attributes: attributes({ "service.name": service }) },
      scopeSpans: [
        {
          spans: [
            {
              traceId: trace,
              traceState,
              spanId: id,
              parentSpanId: parent,
              name,
              kind: otlpKinds.indexOf(kind ?? "") + 1,
              startTimeUnixNano: nanos(start),
              endTimeUnixNano: nanos(start + ms),
              attributes: attributes(tags),
              links: link ? [{ traceId: link.trace, spanId: link.id }] : [],
              status: isError ? { code: 2 } : {},
            },
          ],
        },
      ],
    }),
  );
}
