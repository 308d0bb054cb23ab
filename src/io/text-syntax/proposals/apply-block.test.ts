import { describe, expect, it } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { applyProposal, withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import type { Design } from "#src/core/design/document.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { contentOf, modelOf } from "#tests/support/io/text-syntax.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import manual from "../../../../docs/reference/text-syntax.md?raw";
import { openText } from "../open-text.ts";
import { parsePastedText } from "../parse-pasted-text.ts";
import { findProposalBlocks } from "./find-blocks.ts";

const shop = `users 1k/s -> api x4 -> memcached, remove bg
api -> orders db: timeout 2s
orders db holds Order
journey Buy: writes 9/s { users -> api }
`;

const proposalsIn = (stored: Design): readonly Design[] =>
  Array.from(stored.proposals.values(), (proposal) => applyProposal(stored, proposal).design);

const propose = (lines: string): Design => proposalsIn(sketchFrom(`${shop}proposal "A" { ${lines} }`))[0] as Design;
const namesIn = (table: ReadonlyMap<string, { readonly name?: string }>) => [...table.values()].map(({ name }) => name);

describe("a proposal block", () => {
  it.each([
    ["first", `proposal "A" { api -> redis }\n${shop}`],
    ["after a semicolon", shop.replace("\n", '; proposal "A" { api -> redis }; ')],
    ["last, with CRLF", `${shop}proposal "A" {\n  api -> redis # Hot keys }\n}\n`.replaceAll("\n", "\r\n")],
  ])("applies to the whole design, and doesn't change it, if it comes %s", (_, text) => {
    const stored = sketchFrom(text);
    expect(modelOf(withoutProposals(stored))).toEqual(modelOf(sketchFrom(shop)));
    expect(proposalsIn(stored).map(contentOf)).toEqual([contentOf(sketchFrom(`${shop}api -> redis`))]);
  });

  it.each([
    "proposal -> api",
    "proposal service",
    "proposal { api }",
    "proposal review { api }",
    '"proposal" { api }',
    'Proposal "A" { api }',
    '# proposal "A" { api }',
    `proposal ${'"a"'.repeat(60)} x {`,
    'api -> db: "; proposal ""A"" { x }"',
  ])("isn't in %s", (text) => {
    expect(findProposalBlocks(text)).toEqual([]);
  });

  it("removes components, connections, journeys, and entities", () => {
    const design = propose('remove memcached, "remove bg"; remove api -> orders db; remove journey Buy, entity Order');
    expect(namesIn(design.nodes)).toEqual(["Users", "API", "Orders DB"]);
    expect([design.edges.size, design.entities.size, design.journeys.has("buy")]).toEqual([1, 0, false]);
  });

  it("renames, resets, and changes types and products, in order", () => {
    const design = propose(`rename api to Shop; reset shop (instances); reset shop -> orders db (timeout)
      rename journey Buy to "Go to checkout"; change orders db to DynamoDB; change "remove bg" to worker`);
    expect(design.nodes.get("api")?.name).toBe("Shop");
    expect(design.nodes.get("api")?.settings?.["instances"]).toBeUndefined();
    expect(design.edges.get("api-to-orders-db")?.settings?.["timeoutMs"]).toBeUndefined();
    expect(design.journeys.get("buy")?.name).toBe("Go to checkout");
    expect(design.nodes.get("orders-db")?.product).toBe("DynamoDB");
    expect(design.nodes.get("remove-bg")?.kind).toBe("worker");
  });

  it("extends an earlier block with its name, and keeps the note", () => {
    const stored = sketchFrom(`${shop}proposal "A" { note "Why"; api -> redis }\nproposal "a" { redis x3 }`);
    expect([...stored.proposals.values()]).toMatchObject([{ name: "A", note: "Why" }]);
    expect(proposalsIn(stored)[0]?.nodes.get("redis")?.settings).toMatchObject({ instances: 3 });
  });

  it.each([
    ["remove memcachd", "No component is named “memcachd”.", "“Memcached”"],
    ["memcachd x3", "No component is named “memcachd”.", "“Memcached”, or “+memcachd” to add it"],
    ["remove journey Bye", "No journey is named “Bye”.", "an existing journey"],
    ["remove users -> memcached", "The design has no connection Users → Memcached.", "one such as Users → API"],
    ["reset api (instanses)", "API has no “instanses” setting.", "“instances”"],
    ["rename api", "This statement can't be read.", "one such as “rename api to Gateway”"],
    ["remove bg x2", "In a proposal, “remove” is a keyword.", 'quotes around the name, as in "Remove bg"'],
    ["exactly { api x2 }", "This line declares nothing.", expect.any(String)],
  ])("reports the line of %s", (line, message, expected) => {
    const read = openText("a", `${shop}proposal "A" {\n  api x5\n  ${line}\n}`);
    expect(read).toMatchObject({ problem: [{ line: 7, message, expected }] });
  });

  it.each(['proposal "A" { api x5', 'proposal "Current" { }', 'proposal "" { }'])("rejects %s", (block) => {
    expect(openText("a", shop + block)).toMatchObject({ problem: [{ line: 5 }] });
  });

  it("isn't prose in a detected file or a paste", () => {
    const text = `${shop}proposal "A" {\n  rename orders db to Main store of all orders\n  remove memcached\n}`;
    const read = openFile("-", new TextEncoder().encode(text), kindDirectory);
    expect(read.ok && proposalsIn(read.value)[0]?.nodes.get("orders-db")?.name).toBe("Main store of all orders");
    expect(parsePastedText(text)).toMatchObject({ warnings: [], proposals: [{ name: "A" }] });
  });

  it("in the manual opens without warnings, and changes the design", () => {
    const examples = [...manual.matchAll(/```text\n([^`]*proposal "[^`]*)```/g)].map(([, text = ""]) => text);
    expect(examples).toHaveLength(2);
    for (const text of examples) {
      expect(openText("a", text)).toMatchObject({ notes: [] });
      const stored = sketchFrom(text);
      for (const design of proposalsIn(stored)) expect(modelOf(design)).not.toEqual(modelOf(stored));
    }
  });
});
