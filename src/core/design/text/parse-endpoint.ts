import type { Endpoint } from "#src/core/design/document.ts";
import { endpointMethods } from "#src/core/design/entities/endpoint.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";

type Method = Endpoint["method"];

const methodsByWord: ReadonlyMap<string, Method> = new Map([
  ...endpointMethods.map((method) => [method, method] as const),
  ...["WS", "WSS", "WEBSOCKET", "SSE", "CRON"].map((word) => [word, "EVENT"] as const),
  ...["GRPC", "QUERY", "MUTATION"].map((word) => [word, "RPC"] as const),
]);

/**
 * Parses "POST /links", "EVENT message.sent", or a call such as "createLink(url)". Any text after the path becomes the
 * notes, as in "POST /links {url} -> {code}".
 */
export function parseEndpoint(text: string): Result<Pick<Endpoint, "method" | "path" | "summary">, string> {
  const line = text.trim();
  const [, word = "", afterWord = ""] = /^([a-z]+)(?::?\s+|:?(?=\/)|$)(.*)$/is.exec(line) ?? [];
  const namedMethod = methodsByWord.get(word.toUpperCase());
  const method = namedMethod ?? (/^[\p{L}\p{N}_.]+\(/u.test(line) ? "RPC" : undefined);
  if (method === undefined)
    return fail("Start with GET, POST, PUT, PATCH, DELETE, RPC, or EVENT. For example, POST /users");
  const target = namedMethod === undefined ? line : afterWord;
  const isHttp = method !== "RPC" && method !== "EVENT";
  if (target === "")
    return fail(
      `Add a ${isHttp ? "path" : "name"}. For example, ${method} ${isHttp ? "/users" : method === "RPC" ? "CreateUser" : "user.created"}`,
    );
  // A URL path ends at a space. The name of an RPC or event can contain spaces, so it ends at punctuation.
  const pathPattern =
    isHttp || target.startsWith("/") ? /^(?:\{[^}]*\}|\S)+/ : /^(?:\([^)]*\)|(?!\s*(?:->|=>|→|\{|:\s)|\s-\s).)+/s;
  const [path = target] = pathPattern.exec(target) ?? [];
  const summary = target.slice(path.length).replace(/^\s*(?:[:-]\s)?\s*/, "");
  return succeed({ method, path: path.trim(), ...(summary !== "" && { summary }) });
}
