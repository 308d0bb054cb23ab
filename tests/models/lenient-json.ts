import * as fc from "fast-check";

/**
 * A value and its lenient JSON text, which may have comments, trailing commas, unquoted keys, and nonstandard quotes.
 */
export interface LenientJson {
  readonly value: unknown;
  readonly text: string;
}

const gaps = ["", " ", "\n", "\u00a0", "\ufeff", '// it\'s "one" {\n', "# [two\n", "/* 'three', } */", "\t"] as const;
const key = fc.stringMatching(/^[a-z][a-zA-Z]{0,8}$/).filter((name) => !["true", "false", "null"].includes(name));
// Strings exclude a quote before a comma, which would end the string, and line breaks, which need escaping.
const stringValue = fc.stringMatching(/^[a-zäß\u4e2d][a-z "\\/{}]*[a-z]$/);

/** Generates a nested object and serializes it with random syntax variations at each token. */
export const lenientJson: fc.Arbitrary<LenientJson> = fc
  .tuple(
    fc.letrec((tie) => ({
      value: fc.oneof(
        { depthSize: "small" },
        stringValue,
        fc.integer(),
        fc.boolean(),
        fc.constant(null),
        tie("list"),
        tie("record"),
      ),
      list: fc.array(tie("value"), { maxLength: 4 }),
      record: fc.dictionary(key, tie("value"), { maxKeys: 4, noNullPrototype: true }),
    })).record,
    fc.iterator(fc.nat(997), { minLength: Number.POSITIVE_INFINITY }),
  )
  .map(([value, choices]) => ({ value, text: serialize(value, (bound) => (choices.next().value ?? 0) % bound) }));

function serialize(value: unknown, choose: (bound: number) => number): string {
  const gap = () => gaps[choose(gaps.length)] ?? "";
  const list = (items: readonly string[]) => items.join(",") + (items.length > 0 && choose(2) === 0 ? "," : "") + gap();
  const quoted = (text: string) => {
    const plain = JSON.stringify(text);
    if (choose(3) === 0) return plain;
    const [open, close] = choose(2) === 0 ? ["'", "'"] : ["“", "”"];
    return `${open}${plain.slice(1, -1)}${close}`;
  };
  const item = (element: unknown): string => `${gap()}${serialize(element, choose)}${gap()}`;
  if (typeof value === "string") return quoted(value);
  if (Array.isArray(value)) return `[${list(value.map(item))}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const entries = Object.entries(value).map(
    ([name, element]) => `${gap()}${choose(2) === 0 ? name : quoted(name)}${gap()}:${item(element)}`,
  );
  return `{${list(entries)}}`;
}
