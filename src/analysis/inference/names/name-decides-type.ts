import { catalog } from "#library/catalog.ts";
import type { NameEntry } from "#src/core/component-api/names/name-table.ts";

/** The types that people pick for a box before they know, or without looking for, a more specific one. */
const genericKinds: ReadonlySet<string> = new Set([
  "service",
  "worker",
  "relational-database",
  "cache",
  "queue",
  "external-api",
]);

/** Whether a name outranks the type that the user picked from the palette, so that it means what it does in text. */
export function nameDecidesType(term: NameEntry, pickedKind: string): boolean {
  const named = catalog.get(term.kind);
  // "Web" and "Admin" also name services.
  if (!genericKinds.has(pickedKind) || named === undefined || named.isContainer || named.role === "source")
    return false;
  if (term.kind === pickedKind) return term.nameClass === "product";
  if (rulesOutType(term, pickedKind)) return true;
  const pickedRole = catalog.get(pickedKind)?.role;
  // Any code can be called a service or an API, so only a word such as "Auth" says more.
  if (pickedRole === "server") return term.nameClass !== "generic";
  // "Stream" says what sort of queue it is, but "Auth" only says whose.
  return pickedRole === named.role;
}

/** Whether a term can't describe the type that the user picked. */
export function rulesOutType({ kind, nameClass, spelling }: NameEntry, pickedKind: string): boolean {
  if (nameClass === "product") return true;
  const named = catalog.get(kind);
  const picked = catalog.get(pickedKind);
  // Anything can be called an API, a listener, or a provider, and a third party can run anything.
  if (named?.role === "server" || named?.role === "external" || picked?.role === "external") return false;
  if (nameClass !== "generic") return true;
  // "Store" fits any type that holds data, and "ledger" also fits a service, but "database" doesn't.
  const holdData = [named, picked].every((each) => ["store", "replica", "cache", "broker"].includes(each?.role ?? ""));
  return !holdData && named?.role !== picked?.role && kind.includes(spelling.split(" ").at(-1) ?? spelling);
}
