import type { Focus } from "#src/core/appearance/focus-view.ts";
import type { Design } from "#src/core/design/document.ts";
import { throwInvalidValue } from "./design-error.ts";

const maxListed = 8;

/** Finds a component or journey by ID, or else by name. The prefixes "component:" and "journey:" settle a tie. */
export function findFocus({ nodes, journeys }: Design, text: unknown): Focus {
  const expected = "the name or ID of a component or journey";
  if (typeof text !== "string") throwInvalidValue("focus", `is ${String(text)}`, expected);
  const all = [
    ...[...journeys.values()].map(({ id, name = id }) => ({
      id,
      name,
      key: `journey:${id}`,
      focus: { journeyId: id },
    })),
    ...[...nodes.values()].map(({ id, name = id }) => ({ id, name, key: `component:${id}`, focus: { nodeIds: [id] } })),
  ];
  const lowercase = text.trim().toLowerCase();
  const byId = all.filter(({ id, key }) => id === text || key === text);
  const matches = byId.length > 0 ? byId : all.filter(({ name }) => name.toLowerCase() === lowercase);
  const list = (texts: readonly string[]): string =>
    texts
      .slice(0, maxListed)
      .map((item) => JSON.stringify(item))
      .join(", ");
  if (matches.length > 1)
    throwInvalidValue("focus", `${list([text])} is ambiguous`, `one of ${list(matches.map(({ key }) => key))}`);
  if (matches[0] !== undefined) return matches[0].focus;
  const similar = all.filter(({ name }) => name.toLowerCase().includes(lowercase));
  const examples = list((similar.length > 0 ? similar : all).map(({ name }) => name));
  return throwInvalidValue(
    "focus",
    `${list([text])} isn't in the design`,
    examples === "" ? expected : `${expected}, such as ${examples}`,
  );
}
