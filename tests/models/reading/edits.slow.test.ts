import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client, InMemoryTransport } from "@modelcontextprotocol/client";
import * as fc from "fast-check";
import { afterAll, describe, expect, test, vi } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import * as library from "#src/api/api.ts";
import { readDesign as readWithCli } from "#src/cli/read-design.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { parseTextSyntax } from "#src/io/text-syntax/parse-text-syntax.ts";
import { planText } from "#src/io/text-syntax/plan-text.ts";
import { loadDesignArgument } from "#src/mcp/load-design.ts";
import { createServer } from "#src/mcp/server.ts";
import { callRates } from "#tests/support/call-rates.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import * as generate from "./generate-sketches.ts";
import { formatClient, linesOf, type Sketch, sketches } from "./generate-sketches.ts";
import { forAll, nodeNamed, read } from "./read-sketch.ts";

const oneOf = fc.constantFrom<string[]>;

function parseDesign(text: string): Design {
  const parsed = readDesignFile(text, kindDirectory);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problem));
  return parsed.value;
}

function typeInEditor(design: Design, lines: readonly string[]) {
  const { session, state } = openSession(design);
  for (const line of lines) {
    const { drawn } = planText(parseTextSyntax(line, state().design), { design: state().design });
    expect(session.run("Quick add", upsertRecords, { records: drawn, kinds: kindDirectory })).toBeNull();
  }
  return { session, state, design: state().design };
}

function editWithLibrary(design: Design, lines: readonly string[]) {
  let edited = { design: JSON.parse(printDesignFile(design)) as ReturnType<typeof library.readDesign> };
  const notes = lines.flatMap((text) => {
    const result = library.edit(edited.design, { text });
    edited = result;
    return result.notes;
  });
  return { design: parseDesign(JSON.stringify(edited.design)), notes };
}

/** Returns everything that decides the traffic, without positions. */
function trafficOf({ nodes, edges, journeys }: Design) {
  return {
    kinds: Object.fromEntries([...nodes.values()].map(({ id, kind }) => [id, kind])),
    edges: Object.fromEntries(
      [...edges.values()].map(({ id, settings = {}, guessed = {} }) => [id, { settings, guessed }]),
    ),
    journeys: Object.fromEntries(
      [...journeys.values()].map(({ id, operation = "read", ratePerSecond, route }) => [
        id,
        { operation, ratePerSecond, route },
      ]),
    ),
  };
}

describe("a typed chain with a rate", () => {
  const newcomers = generate.clientsNamed("customer backends", "couriers", "analysts", "devices");
  const newServices = oneOf("usage service", "metrics ingest api", "lookup service", "courier api", "write api");
  const newStores = oneOf("usage db", "cockroachdb", "couchbase");
  const atRouter = fc
    .tuple(sketches, generate.routers, newcomers, newServices, newStores)
    .map(([sketch, router, client, service, store]) => ({
      sketch: { ...sketch, front: [router] },
      client,
      path: [router, service, store],
    }));
  const atService = fc
    .tuple(sketches, newcomers, newStores)
    .map(([sketch, client, store]) => ({ sketch, client, path: [...sketch.front, sketch.service, store] }));
  const entries: Readonly<Record<string, (lines: readonly string[]) => Design>> = {
    "pasted at once": (lines) => sketchFrom(lines.join("\n")),
    "typed line by line": (lines) => typeInEditor(emptyDesign(), lines).design,
  };

  describe.each(Object.entries(entries))("%s", (_, enter) => {
    test.each([
      ["router", atRouter],
      ["service", atService],
    ])("is its client's path from a shared %s, and doesn't reroute the others", async (_shared, cases) => {
      await forAll(
        cases,
        ({ sketch, client, path }) => {
          const lines = [...linesOf(sketch), [formatClient(client), ...path].join(" -> ")];
          const [before, after] = [read([], enter(lines.slice(0, -1))), read(lines, enter(lines))];
          after.expectRate(path.at(-2) ?? "", path.at(-1) ?? "", client.total);
          const targets = [sketch.store, sketch.cache?.name, sketch.queue, ...sketch.calls.map(({ target }) => target)];
          for (const target of targets.filter(Boolean) as string[]) {
            const rate = before.rate(sketch.service, target);
            // Every client sends telemetry and authenticates, so a new one can only add to these calls.
            if (["datadog", "auth0"].includes(target))
              expect(after.rate(sketch.service, target), after.text).toBeGreaterThanOrEqual(0.99 * rate);
            else after.expectRate(sketch.service, target, rate);
          }
        },
        5,
      );
    });
  });
});

/** Opens a sketch as an earlier release might have stored it, with a guess that today's rules don't make. */
function storedByEarlierRelease(sketch: Sketch, queue: string): Design {
  const design = sketchFrom([...linesOf({ ...sketch, queue }), `${sketch.service} -> alpha service`].join("\n"));
  const target = nodeNamed(design, generate.workerStore).id;
  const edges = [...design.edges.values()].map((edge) =>
    edge.target === target
      ? { ...edge, settings: { ...edge.settings, batch: 37 }, guessed: { ...edge.guessed, batch: "bulk" } }
      : edge,
  );
  return parseDesign(printDesignFile({ ...design, edges: new Map(edges.map((edge) => [edge.id, edge])) }));
}

const storedDesigns = fc.tuple(generate.sketchesWithCdn, generate.queues);

/** Edits that say nothing about the traffic. */
const neutralLines = fc.array(
  oneOf("alpha service timeout 2s", "alpha service x3", "+island service", "+notes db", "alpha service timeout 300ms"),
  { minLength: 1, maxLength: 3 },
);

describe("an edit that says nothing about traffic", () => {
  function expectSameTraffic(before: Design, after: Design): void {
    const guessesOf = ({ edges }: Design) => [...edges.values()].map(({ id, guessed = {} }) => [id, guessed]);
    expect(guessesOf(after)).toEqual(guessesOf(before));
    expect(callRates(after)).toEqual(callRates(before));
  }

  test("keeps every stored guess in the editor, and shows no notice", async () => {
    const names = fc.option(oneOf("Beta service", "Zephyr service"));
    await forAll(fc.tuple(storedDesigns, neutralLines, names), ([stored, lines, name]) => {
      const before = storedByEarlierRelease(...stored);
      const { session, state } = typeInEditor(before, lines);
      if (name !== null) session.run("Rename", renameNode, { id: nodeNamed(before, "alpha service").id, name });
      expectSameTraffic(before, state().design);
      expect(state().notice).toBeNull();
    });
  });

  test("keeps every stored guess in the library", async () => {
    await forAll(fc.tuple(storedDesigns, neutralLines), ([stored, lines]) => {
      const before = storedByEarlierRelease(...stored);
      expectSameTraffic(before, editWithLibrary(before, lines).design);
    });
  });
});

describe("an edit that changes a guess elsewhere", () => {
  /** The first side effect changes the guessed mix of a client, which the edit doesn't mention. */
  const cases = fc
    .tuple(sketches, generate.routers, oneOf("stripe", "sendgrid", "twilio: send code", "orders db: insert order"))
    .map(([sketch, router, call]) => {
      const clients = sketch.clients.map((client) => ({ ...client, writes: null }));
      const lines = linesOf({ ...sketch, clients, front: [router], calls: [], queue: null });
      return { text: lines.join("\n"), line: `${sketch.service} -> ${call}` };
    });
  const changesMix = (before: Design, after: Design): boolean =>
    [...before.journeys.values()].some(
      ({ id, ratePerSecond }) => after.journeys.get(id)?.ratePerSecond !== ratePerSecond,
    );

  test("says so in the editor, and can be undone", async () => {
    await forAll(cases, ({ text, line }) => {
      const before = sketchFrom(text);
      const { session, state, design } = typeInEditor(before, [line]);
      fc.pre(changesMix(before, design));
      expect(state().notice, `${text}\n${line}`).not.toBeNull();
      session.undo();
      expect(trafficOf(state().design)).toEqual(trafficOf(before));
    });
  });

  test("says so in the library's notes", async () => {
    await forAll(cases, ({ text, line }) => {
      const before = sketchFrom(text);
      const { design, notes } = editWithLibrary(before, [line]);
      fc.pre(changesMix(before, design));
      // Each new component has a note of its own.
      expect(notes.length, `${text}\n${line}`).toBeGreaterThan(design.nodes.size - before.nodes.size);
    });
  });
});

describe("every entry point", () => {
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-reading-"));
  afterAll(() => rmSync(folder, { recursive: true }));

  const editLines = fc.array(
    oneOf(
      ...["alpha service timeout 2s", "+island service", "alpha service -> valkey, alpha db"],
      ...["alpha service -> adyen: charge card 2%", "couriers 50/s -> alpha service -> courier db"],
    ),
    { minLength: 1, maxLength: 3 },
  );

  test("reads a sketch as the same design", async () => {
    const property = fc.property(generate.sketchesWithCdn, async (sketch) => {
      const text = linesOf(sketch).join("\n");
      const path = join(folder, "sketch.line.txt");
      writeFileSync(path, text);
      const pasted = trafficOf(typeInEditor(emptyDesign(), [text]).design);
      expect(trafficOf(parseDesign(JSON.stringify(library.readDesign(text)))), text).toEqual(pasted);
      expect(trafficOf(await readWithCli(path)), text).toEqual(pasted);
      expect(trafficOf(loadDesignArgument({ design: text }, folder).design), text).toEqual(pasted);
    });
    await fc.assert(property, { numRuns: bySize({ small: 5, full: 200 }) });
  });

  test("gives the same design after the same edits in the editor and the library", async () => {
    await forAll(fc.tuple(storedDesigns, editLines), ([stored, lines]) => {
      const before = storedByEarlierRelease(...stored);
      expect(trafficOf(typeInEditor(before, lines).design)).toEqual(trafficOf(editWithLibrary(before, lines).design));
    });
  });

  test("gives the same design after the same edit over MCP and in the library", async () => {
    const client = new Client({ name: "test", version: "1" });
    const [serverTransport, clientTransport] = InMemoryTransport.createLinkedPair();
    const renderers = { rasterize: vi.fn(async () => null), renderImage: vi.fn(), writePdf: vi.fn() };
    const write = (path: string, content: string | Uint8Array) => writeFileSync(path, content);
    await createServer({ folder, editorUrl: "http://localhost/", write, ...renderers }).connect(serverTransport);
    await client.connect(clientTransport);
    const property = fc.property(storedDesigns, editLines, async (stored, lines) => {
      const [before, text, file] = [storedByEarlierRelease(...stored), lines.join("\n"), "edited.plimsoll.json"];
      writeFileSync(join(folder, file), printDesignFile(before));
      expect((await client.callTool({ name: "edit_design", arguments: { file, text } })).isError).not.toBe(true);
      const saved = parseDesign(readFileSync(join(folder, file), "utf8"));
      expect(trafficOf(saved)).toEqual(trafficOf(editWithLibrary(before, [text]).design));
    });
    // Each call analyzes the design twice.
    await fc.assert(property, { numRuns: bySize({ small: 1, full: 30 }) }).finally(() => client.close());
  });
});
