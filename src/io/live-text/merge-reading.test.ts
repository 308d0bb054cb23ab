import { expect, it } from "vitest";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { withAnswer } from "../plan-edit.ts";
import { editText, showText } from "./live-text.ts";

const typed = (text: string, base = emptyDesign()): Design => editText(base, text).design;
const positionsOf = ({ nodes }: Design) => [...nodes.values()].map(({ position }) => position);
const ledger = "users 100/s -> api -> ledger db";

it("keeps a type through a rename and a later edit, without writing it", () => {
  const text = "users 100/s -> api -> books";
  const renamed = typed(text, typed(ledger));
  expect(showText(renamed).text).toBe(text);
  expect(typed(`${text}\napi -> redis`, renamed).nodes.get("ledger-db")?.kind).toBe("relational-database");
});

it.each(["Basket (Redis) (cache)", "Basket (cache)"])(
  "keeps step numbers if a name before a label becomes %s",
  (name) => {
    const text = "api -> cart: Read cart\ncart -> postgres";
    const plain = typed(text);
    const edges = new Map([...plain.edges].map(([id, edge], index) => [id, { ...edge, steps: [index + 1] }]));
    const renamed = typed(text.replace("cart:", `${name}:`), { ...plain, edges });
    expect(renamed.nodes.size).toBe(3);
    expect([...renamed.edges.values()].map(({ steps }) => steps)).toEqual([[1], [2]]);
  },
);

it("reads a watched file, or a text with several new names, without the former types", () => {
  const file = editText(typed(ledger), "users 100/s -> api -> books", { isLiteral: true }).design;
  for (const { nodes } of [file, typed("fans 100/s -> shop -> books", typed(ledger))])
    expect([...nodes.values()].at(-1)?.kind).toBe("service");
});

const services = (count: number): string =>
  Array.from({ length: count }, (_, index) => `\napi -> job ${index} -> table ${index}`).join("");

it("lays out the whole design after a large paste, unless a component is locked", () => {
  const [base, text] = [typed(ledger), ledger + services(5)];
  expect(positionsOf(typed(text, base))).toEqual(positionsOf(withLayout(sketchFrom(text))));
  const locked = {
    ...base,
    nodes: new Map([...base.nodes].map(([id, node]) => [id, { ...node, locked: true as const }])),
  };
  expect(positionsOf(typed(text, locked)).slice(0, 3)).toEqual(positionsOf(base));
});

it("places pasted components beside their callers in a larger design", () => {
  const text = ledger + services(14);
  const base = typed(text);
  const added = Array.from({ length: 14 }, (_, index) => `\ntable ${index} -> copy ${index}`).join("");
  const { nodes } = typed(text + added, base);
  for (let index = 0; index < 14; index += 1) {
    const [from, to] = [`table-${index}`, `copy-${index}`].map((id) => nodes.get(id)?.position?.y);
    expect(nodes.get(`table-${index}`)?.position).toEqual(base.nodes.get(`table-${index}`)?.position);
    expect(Math.abs(Number(from) - Number(to))).toBeLessThan(800);
  }
});

it("keeps the mix a guess, and the total in the text, after an answer routes the reads", () => {
  const text = "public 3000/s -> gateway -> docket service, filing service\nfiling service -> postgres, kafka";
  const answered = withAnswer(typed(text), 'journey "Public: reads" { "Public" -> "Docket service" }') as Design;
  const shown = showText(answered).text;
  expect(shown).toContain(`${text}\n\njourney "Public: reads": from public, reads {`);
  const guess = { ratePerSecond: "single-rate" };
  for (const design of [typed(shown.replace("3000", "5000"), answered), withAnswer(answered, '"Public" 5000/s')])
    expect([...(design?.journeys.values() ?? [])]).toMatchObject([
      { ratePerSecond: 4500, guessed: guess, route: expect.any(Array) },
      { ratePerSecond: 500, guessed: guess },
    ]);
});
