import { isPlainRecord } from "#src/core/design/json-value.ts";
import { matchRow } from "#src/io/import/collections.ts";
import type { SourceFile } from "#src/io/import/graph-reader.ts";
import type { SourceLocation } from "#src/io/import/imported-graph.ts";
import {
  asNumber,
  asRecord,
  asRecords,
  asString,
  asText,
  indexLines,
  type JsonRecord,
} from "#src/io/import/json-source.ts";
import { type Attributes, attributeOf, type Span, type SpanKind } from "./span.ts";

/** One row of Jaeger's dependency list. */
export interface Dependency {
  readonly parent: string;
  readonly child: string;
  readonly callCount: number;
}

export interface TraceContents {
  readonly spans: Span[];
  readonly dependencies: Dependency[];
}

type Locations = ReadonlyMap<string, SourceLocation>;

/** Keys under which the Jaeger, Tempo, and OTLP APIs wrap their results. */
const wrapperKeys = ["data", "result", "trace", "traces", "batches", "resourceSpans", "resource_spans", "dependencies"];
const scopeKeys = ["scopeSpans", "scope_spans", "instrumentationLibrarySpans", "instrumentation_library_spans"];
/** In the order of OTLP's enum, which starts at 1. */
const spanKinds: readonly SpanKind[] = ["internal", "server", "client", "producer", "consumer"];
const unknownService = "unknown service";
const maxNameLength = 100;
/** Longer durations and later times are corrupt, and would overflow the statistics. */
const maxTimeMs = 1e14;
const [microsPerMs, nanosPerMs] = [1e3, 1e6];

/** Adds the spans and dependencies in a file's JSON documents to `contents`. */
export function readSpans(file: SourceFile, documents: readonly unknown[], contents: TraceContents): void {
  const locations = indexLines(file, /"span_?id"\s*:\s*"([^"]{1,64})"/gi);
  const pending = [...documents];
  // Iterating an array also visits the items that are added during the loop.
  for (const value of pending) {
    if (Array.isArray(value)) for (const item of value) pending.push(item);
    if (!isPlainRecord(value)) continue;
    for (const key of wrapperKeys) if (value[key] !== undefined) pending.push(value[key]);
    readJaegerTrace(value, locations, contents.spans);
    readOtlpResource(value, locations, contents.spans);
    const [parent, child] = [serviceName(value["parent"]), serviceName(value["child"])];
    if (parent !== undefined && child !== undefined)
      contents.dependencies.push({ parent, child, callCount: inRange(asNumber(value["callCount"])) ?? 0 });
  }
}

function readJaegerTrace(trace: JsonRecord, locations: Locations, spans: Span[]): void {
  const resources = new Map<unknown, Attributes>();
  for (const span of asRecords(trace["spans"])) {
    const [id, startMs] = [asText(span["spanID"]), toMs(span["startTime"], microsPerMs)];
    if (id === undefined || startMs === undefined) continue;
    const traceId = normalizeId(span["traceID"] ?? trace["traceID"]);
    const emitter = asRecord(span["process"] ?? asRecord(trace["processes"])[asString(span["processID"])]);
    const resource = resources.getOrInsertComputed(emitter, () => readAttributes(emitter["tags"]));
    const attributes = readAttributes(span["tags"]);
    const references = asRecords(span["references"]).map((reference) => ({
      id: spanKey(normalizeId(reference["traceID"]) || traceId, reference["spanID"]),
      isFollower: reference["refType"] === "FOLLOWS_FROM",
    }));
    const inTrace = references.filter((reference) => reference.id?.startsWith(`${traceId}/`));
    const parent = inTrace.find(({ isFollower }) => !isFollower) ?? inTrace[0];
    spans.push({
      traceId,
      id: `${traceId}/${normalizeId(id)}`,
      parentId: parent?.id ?? spanKey(traceId, span["parentSpanID"]),
      isFollower: parent?.isFollower ?? false,
      linkedIds: references.flatMap((reference) => (reference === parent ? [] : (reference.id ?? []))),
      service: serviceName(emitter["serviceName"]) ?? unknownService,
      name: asString(span["operationName"]),
      kind: readKind(attributes.get("span.kind")),
      startMs,
      durationMs: toMs(span["duration"], microsPerMs) ?? 0,
      isError: isError(
        attributes,
        attributes.get("error") === "true" || attributes.get("otel.status_code") === "ERROR",
      ),
      samplingRate: readSamplingRate(attributes),
      attributes,
      resource,
      at: locations.get(id),
    });
  }
}

function readOtlpResource(batch: JsonRecord, locations: Locations, spans: Span[]): void {
  const scopes = scopeKeys.flatMap((key) => asRecords(batch[key]));

  const resource = readAttributes(asRecord(batch["resource"])["attributes"]);
  const service = serviceName(resource.get("service.name")) ?? unknownService;
  for (const span of scopes.flatMap((scope) => asRecords(scope["spans"]))) {
    const id = asText(span["spanId"] ?? span["span_id"]);
    const startMs = toMs(span["startTimeUnixNano"] ?? span["start_time_unix_nano"], nanosPerMs);
    if (id === undefined || startMs === undefined) continue;
    const endMs = toMs(span["endTimeUnixNano"] ?? span["end_time_unix_nano"], nanosPerMs) ?? startMs;
    const traceId = normalizeId(span["traceId"] ?? span["trace_id"]);
    const attributes = readAttributes(span["attributes"]);
    const status = asRecord(span["status"])["code"];
    spans.push({
      traceId,
      id: `${traceId}/${normalizeId(id)}`,
      parentId: spanKey(traceId, span["parentSpanId"] ?? span["parent_span_id"]),
      isFollower: attributes.get("opentracing.ref_type") === "follows_from",
      linkedIds: asRecords(span["links"]).flatMap(
        (link) => spanKey(normalizeId(link["traceId"] ?? link["trace_id"]), link["spanId"] ?? link["span_id"]) ?? [],
      ),
      service,
      name: asString(span["name"]),
      kind: readKind(span["kind"]),
      startMs,
      durationMs: Math.max(0, endMs - startMs),
      isError: isError(attributes, status === 2 || status === "STATUS_CODE_ERROR"),
      samplingRate: readSamplingRate(attributes, asText(span["traceState"] ?? span["trace_state"])),
      attributes,
      resource,
      at: locations.get(id),
    });
  }
}

function serviceName(value: unknown): string | undefined {
  return asText(asText(value)?.trim().slice(0, maxNameLength));
}

function inRange(value: number | undefined): number | undefined {
  return value !== undefined && value >= 0 && value < maxTimeMs ? value : undefined;
}

function toMs(value: unknown, unitsPerMs: number): number | undefined {
  return inRange(Number(asNumber(value)) / unitsPerMs);
}

/** Exporters disagree on the case and leading zeros of hex IDs. Tempo's base64 IDs stay as they are. */
function normalizeId(value: unknown): string {
  const id = asString(value);
  return /^[\da-f]+$/i.test(id) ? id.toLowerCase().replace(/^0+/, "") : id;
}

/** Returns null for a missing or all-zero span ID, which marks a root. */
function spanKey(traceId: string, spanId: unknown): string | null {
  const id = normalizeId(spanId);
  return id === "" || id === "AAAAAAAAAAA=" ? null : `${traceId}/${id}`;
}

function readKind(value: unknown): SpanKind | null {
  if (typeof value === "number") return spanKinds[value - 1] ?? null;
  const name = asText(value)?.toLowerCase().replace("span_kind_", "");
  return spanKinds.find((kind) => kind === name) ?? null;
}

/** Reads Jaeger's `{key, value}` tags and OTLP's `{key, value: {stringValue}}` attributes. */
function readAttributes(list: unknown): Attributes {
  const attributes = new Map<string, string>();
  for (const { key, value } of asRecords(list)) {
    const scalar = isPlainRecord(value) ? Object.values(value)[0] : value;
    if (typeof key !== "string" || scalar === "" || scalar === undefined || typeof scalar === "object") continue;
    attributes.set(key, String(scalar));
  }
  return attributes;
}

/** Returns the probability with which a span was sampled, from OpenTelemetry's trace state or Jaeger's tags. */
function readSamplingRate(attributes: Attributes, traceState?: string): number | undefined {
  const state = /(?:^|,)\s*ot=([^,\s]*)/.exec(traceState ?? attributes.get("w3c.tracestate") ?? "")?.[1] ?? "";
  // The threshold is the rejected fraction, as hexadecimal digits after the point.
  const threshold = /(?:^|;)th:([\da-f]{1,14})(?:;|$)/i.exec(state)?.[1];
  return [
    threshold === undefined ? undefined : 1 - Number.parseInt(threshold, 16) / 16 ** threshold.length,
    2 ** -Number(/(?:^|;)p:(\d\d?)(?:;|$)/.exec(state)?.[1]),
    attributes.get("sampler.type") === "probabilistic" ? asNumber(attributes.get("sampler.param")) : undefined,
    // The lower bound excludes `p:63`, which marks a span that wasn't sampled by probability.
  ].find((rate = 0) => rate >= 1e-9 && rate <= 1);
}

/** gRPC's codes from 1, with their HTTP statuses. The 5xx ones are the server errors of the semantic conventions. */
const grpcCodes = `cancell?ed:499 unknown:500 invalid_?argument:400 deadline_?exceeded:504 not_?found:404
  already_?exists:409 permission_?denied:403 resource_?exhausted:429 failed_?precondition:400 aborted:409
  out_?of_?range:400 unimplemented:501 internal:500 unavailable:503 data_?loss:500 unauthenticated:401`
  .split(/\s+/)
  .map((code, index) => [new RegExp(`^(?:${index + 1}|${code.slice(0, -4)})$`, "i"), Number(code.slice(-3))] as const);
const grpcKeys = ["rpc.grpc.status_code", "rpc.connect_rpc.error_code", "grpc.status_code", "grpc.code", "grpc.status"];

/** A 4xx response is the caller's mistake, so it's no failure of the component, even if the span is marked as one. */
function isError(attributes: Attributes, isMarked: boolean): boolean {
  const system = attributeOf(attributes, "rpc.system.name", "rpc.system");
  const rpcCode = attributeOf(attributes, "rpc.response.status_code", "rpc.status_code", system ? "error.type" : "");
  const code = attributeOf(attributes, ...grpcKeys) ?? (/grpc|connect/.test(system ?? "grpc") ? rpcCode : undefined);
  const httpStatus = asNumber(attributeOf(attributes, "http.response.status_code", "http.status_code")) ?? 0;
  const status = (code && matchRow(grpcCodes, code)) || httpStatus;
  return status >= 500 || (isMarked && (status < 400 || status === 408 || status === 429));
}
