import { findVerb, type Operation, operationOfText } from "#src/io/import/operation-verbs.ts";
import { attributeOf, type Span } from "./span.ts";

const httpMethod = /^(?:HTTP )?(GET|HEAD|OPTIONS|POST|PUT|PATCH|DELETE)\b/;
const sqlVerb = /^\s*(SELECT|INSERT|UPDATE|DELETE|WITH|MERGE|CALL)\s/i;
const maxNameLength = 60;

/** Returns the span's operation without the IDs, query strings, and literals that can identify a user. */
export function operationName(span: Span): string {
  const name = span.name.slice(0, 500).trim();
  const method = methodOf(span);
  const route = span.attributes.get("http.route");
  const path = /(?:^|\s)(?:[a-z]+:\/\/[^/\s]*)?(\/\S*)/.exec(name)?.[1] ?? (isGeneric(span) ? pathOf(span) : undefined);
  const isRpc = span.attributes.has("rpc.method") || /^\/?\w+(?:\.\w+)+\/\w+$/.test(name);
  const text =
    isRpc && name !== ""
      ? name.replace(/^\/?(?:\w+\.)*(?=\w+\/)/, "")
      : route !== undefined && /\w/.test(route)
        ? `${method ?? ""} ${route.split("?")[0]}`
        : path !== undefined
          ? `${method ?? ""} ${routeTemplate(path)}`
          : (sqlVerb.exec(name)?.[1] ?? withoutValues(name));
  return /[\p{L}/]/u.test(text) ? text.trim().slice(0, maxNameLength) : "Request";
}

/** Whether the name says no more than the HTTP method or the direction, as in "HTTP GET" or "ingress". */
export function isGeneric({ name }: Span): boolean {
  return /^(?:HTTP )?(?:GET|HEAD|OPTIONS|POST|PUT|PATCH|DELETE|ingress|request|EntryPoint)?$/i.test(name);
}

export function urlOf({ attributes }: Span): string | undefined {
  return attributeOf(attributes, "url.full", "http.url")?.slice(0, 2000);
}

function pathOf(span: Span): string | undefined {
  const path = attributeOf(span.attributes, "url.path", "http.target");
  return path?.slice(0, 500) ?? /^[a-z]+:\/\/[^/?#]*(\/.*)/i.exec(urlOf(span) ?? "")?.[1];
}

function methodOf({ attributes, name }: Span): string | undefined {
  return httpMethod.exec(attributeOf(attributes, "http.request.method", "http.method")?.toUpperCase() ?? name)?.[1];
}

/**
 * A word in a raw path can be a user name, so this keeps only the words at which REST paths name a resource: after an
 * API prefix, and after an ID.
 */
function routeTemplate(path: string): string {
  const segments = (path.split(/[?#;]/)[0] ?? "").split("/").filter((segment) => segment !== "");
  const hasPlaceholder = segments.some((segment) => /^[{:<[]/.test(segment));
  let isResource = true;
  const template = segments.map((segment) => {
    const isPrefix = /^(?:api|rest|actuator|v\d{1,2})$/i.test(segment);
    const isWord =
      /^[a-z][a-z_-]{0,23}$/.test(segment) || /^[A-Za-z][a-z]{1,11}(?:[A-Z][a-z]{1,11}){0,3}$/.test(segment);
    const isKept = isPrefix || /^[{:<[][\w:]{1,30}[}>\]]?$/.test(segment) || (isWord && (isResource || hasPlaceholder));
    isResource = isPrefix || !isWord;
    return isKept ? segment : "*";
  });
  return `/${template.join("/")}`;
}

function withoutValues(name: string): string {
  const words = (name.split(/['"=?({]/)[0] ?? "").trim().split(/\s+/);
  return words.map((word) => (/@|\d.*\d.*\d|^\d+$|[^\s.:/_-]{33}/.test(word) ? "*" : word)).join(" ");
}

/** Returns whether the span's own attributes or name show a read or a write. Null for a POST, which can be either. */
export function explicitOperation(span: Span): Operation | null {
  const method = methodOf(span);
  if (method !== undefined) return method === "POST" ? null : /GET|HEAD|OPTIONS/.test(method) ? "read" : "write";
  return operationOfText(verbOf(span));
}

/** Returns the HTTP method or a known verb, such as "SELECT". Empty if the span has neither. */
export function verbOf(span: Span): string {
  const { attributes, name } = span;
  const keys = ["db.operation.name", "db.operation", "graphql.operation.type", "rpc.method"];
  const text = attributeOf(attributes, ...keys, "db.query.text", "db.statement") ?? name;
  return methodOf(span) ?? findVerb(text.slice(0, 100).split("/").at(-1) ?? "")?.toUpperCase() ?? "";
}

/** Returns the type of a messaging span. Older conventions end its name with the operation, and newer ones start it. */
export function messagingStepOf({ attributes, name, kind }: Span): "create" | "send" | "receive" | "settle" | null {
  if (kind !== "consumer" && !attributes.has("messaging.system")) return null;
  const operation =
    attributeOf(attributes, "messaging.operation.type", "messaging.operation", "messaging.operation.name") ??
    /(?:^| )(create|send|publish|receive|poll|settle|ack|commit)$/.exec(name)?.[1] ??
    (kind === "consumer" ? "" : name);
  if (/^(?:receive|poll)(?: |$)/.test(operation)) return "receive";
  if (/^(?:settle|n?ack|modack|commit|complete|abandon|reject)(?: |$)/.test(operation)) return "settle";
  if (kind !== "producer" && kind !== "client") return null;
  return /^create(?: |$)/.test(operation) ? "create" : "send";
}

export function isPost(span: Span): boolean {
  return methodOf(span) === "POST";
}

export function isProbe(span: Span): boolean {
  const text = `${span.name.slice(0, 200)} ${attributeOf(span.attributes, "http.route", "url.path", "http.target") ?? ""}`;
  return /grpc\.health\.|(?:^|[ ])(?:\/api|\/actuator|\/q|\/-)?\/(?:health(?:z|check|y)?|readyz?|livez?|ping|metrics|prometheus)(?:\/\w+)?(?: |$)/i.test(
    text,
  );
}
