import type { Entity } from "#src/core/design/document.ts";
import { splitFields } from "#src/core/design/text/split-fields.ts";
import { definedFields, excluding } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";

export const entityExample = "User: userId, name, email";

const keyMark = /^\*\s*|\s*\*$|^pk:?\s+|\s+(?:pk|primary key)$|\s*[([](?:pk|key|primary key)[)\]]$/i;

/**
 * Parses "User: userId, name" or "User(userId, name)". The key is the first field, unless others are marked with "PK"
 * or "*", or parentheses come before the colon, as in "Like(postId, userId): createdAt".
 */
export function parseEntity(text: string): Result<Omit<Entity, "id" | "store">, string> {
  const [, head = "", rest = ""] = /^([^:({[]*)(.*)$/s.exec(text.trim()) ?? [];
  const name = head.trim();
  if (name === "" || name.includes(","))
    return fail(`Enter one entity at a time, with a colon after its name. For example, ${entityExample}`);
  const [, leadingKey, afterKey = ""] = /^\(([^()]+)\)\s*:(.*)$/s.exec(rest) ?? [];
  if (leadingKey !== undefined) return succeed(toEntity(name, splitFields(leadingKey), splitFields(afterKey)));
  const list = rest.startsWith(":")
    ? rest.slice(1).replace(/^\s*\{(.*)\}$/s, "$1")
    : rest.replace(/^.(.*?)[)}\]]?$/s, "$1");
  const fields = splitFields(list);
  const marked = fields.filter((field) => keyMark.test(field));
  if (marked.length === 0) return succeed(toEntity(name, fields.slice(0, 1), fields.slice(1)));
  const keys = marked.map((field) => field.replace(keyMark, "")).filter((field) => field !== "");
  return succeed(toEntity(name, keys, excluding(fields, marked)));
}

function toEntity(name: string, keys: readonly string[], fields: readonly string[]): Omit<Entity, "id" | "store"> {
  const key = keys.length > 1 ? `(${keys.join(", ")})` : keys[0];
  return { name, ...definedFields({ key }), ...(fields.length > 0 && { fields }) };
}
