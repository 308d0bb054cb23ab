import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import {
  createView,
  groupSubject,
  journeySubject,
  questionSubject,
  selectionSubject,
  type ViewSubject,
} from "#src/analysis/appearance/views/create-view.ts";
import { readDesign } from "#src/api/api.ts";
import { addAnnotation, addImage } from "#src/core/design/commands/annotation-commands.ts";
import { acceptFinding } from "#src/core/design/commands/decision-commands.ts";
import { renameDesign, setMetadata } from "#src/core/design/commands/design-commands.ts";
import { recordSchemas, setRecord, tableOf } from "#src/core/design/commands/edit-record.ts";
import { addScenario } from "#src/core/design/commands/scenario-commands.ts";
import { setLink } from "#src/core/design/commands/set-link.ts";
import { type DesignMetadata, designMetadataSchema } from "#src/core/design/design-metadata.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { nextId } from "#src/core/design/ids.ts";
import { succeed } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { testPng } from "../design/sample-images.ts";
import { openEditableSession } from "../editor/editable-session.ts";
import { openText } from "../editor/text-sync.ts";
import { parseDesign } from "../editor/views.ts";
import { fillTextFields } from "../io/fill-text-fields.ts";
import { wordFor } from "./markers.ts";

type NamedTable = "nodes" | "edges" | "journeys" | "entities" | "views" | "scenarios" | "proposals";

export interface MarkedDesign {
  readonly design: Design;
  /** Returns the ID that the editor gave an item. */
  readonly idOf: (owner: string) => string;
}

const namedTables: readonly NamedTable[] = [
  "nodes",
  "edges",
  "journeys",
  "entities",
  "views",
  "scenarios",
  "proposals",
];
const position = { x: 0, y: 700 };

const node = (owner: string): string => wordFor(owner, "nodes.name");
const entity = (owner: string): string => wordFor(owner, "entities.name");
const journey = (owner: string): string => wordFor(owner, "journeys.name");
const label = (owner: string): string => wordFor(owner, "edges.name");
const comment = (owner: string): string => `# ${wordFor(`comment on ${owner}`, "text.lines")}`;

function proposalBlock(owner: string): readonly string[] {
  return [
    `proposal "${wordFor(owner, "proposals.name")}" {`,
    `  note "${wordFor(owner, "proposals.note")}"`,
    `  ${comment(owner)}`,
    `  ${node("gateway")} -> ${node(owner)} (service)`,
    // A proposal stores a copy of each item that it changes.
    `  ${node("billing")} x3 ${comment("billing")}`,
    `  ${node("api")} x4`,
    "}",
  ];
}

const typedLines = [
  comment("users"),
  `${node("users")} (client) 200/s -> ${node("gateway")} (service): "${label("visit")}"`,
  `${node("gateway")} -> ${node("api")} (service) -> ${node("store")} (postgres)`,
  `${node("api")} -> ${node("billing")} (service): "${label("charge")}" ${comment("billing")}`,
  `${node("group")} { ${node("member")} (service) }`,
  `${node("api")} -> ${node("member")}`,
  `${node("store")} holds ${entity("order")} by ${wordFor("order", "entities.shardKeys.field")}, ${entity("invoice")}`,
  `journey ${journey("buy")}: writes ${entity("order")} 20/s {`,
  `  ${node("users")} -> ${node("gateway")} -> ${node("api")} -> ${node("store")}`,
  "}",
  `journey ${journey("refund")}: reads ${entity("invoice")} 5/s`,
  `view ${wordFor("front view", "views.name")} { ${node("users")}, ${node("gateway")} }`,
  ...["shown proposal", "other proposal", "dropped proposal"].flatMap(proposalBlock),
  // A comment is free text that no rename updates, so this one mentions no renamed item.
  `# proposal "${wordFor("commented proposal", "proposals.name")}" {`,
  `#   ${node("store")} -> ${node("commented proposal")} (service)`,
  "# }",
];

function importCompose(): Design {
  const [caller, callee] = ["imported caller", "imported callee"].map((owner) => node(owner).toLowerCase());
  const compose = `services:
  ${caller}: { image: example/app, depends_on: [${callee}] }
  ${callee}: { image: example/app }
`;
  const path = `${wordFor("import", "nodes.from")}/compose.yaml`;
  return parseDesign(JSON.stringify(readDesign("", { files: { [path]: compose } })));
}

function run<Args>(session: Session, command: Command<Args>, args: Args): void {
  const error = session.run("Edit", command, args);
  if (error !== null) throw new Error(error);
}

/** Edits one design in a session, and remembers the ID of each owner. */
class DesignAuthor {
  readonly session: Session;
  readonly #ids = new Map<string, string>();

  constructor(session: Session) {
    this.session = session;
  }

  readonly idOf = (owner: string): string => this.#ids.get(owner) ?? this.#findByName(owner);

  #findByName(owner: string): string {
    for (const table of namedTables) {
      const word = wordFor(owner, `${table}.name`).toLowerCase();
      const found = [...this.session.getStored()[table].values()].find(({ name }) => name?.toLowerCase() === word);
      if (found !== undefined) return found.id;
    }
    throw new Error(`The design has no ${owner}`);
  }

  newId(owner: string, prefix: string): string {
    const id = nextId(this.session.getStored(), prefix);
    this.#ids.set(owner, id);
    return id;
  }

  /** Sets the fields of a new or existing record. */
  set(table: keyof typeof recordSchemas, owner: string, fields: object): void {
    const id = this.idOf(owner);
    const record = { ...tableOf(this.session.getStored(), table).get(id), id, ...fields };
    run(this.session, (design) => setRecord(design, table, record as never), null);
  }

  /** Like `set`, and puts a word in every text field that's still empty. */
  fill(table: keyof typeof recordSchemas, owner: string, fields: object = {}): void {
    const id = this.idOf(owner);
    const record = { ...tableOf(this.session.getStored(), table).get(id), id, ...fields };
    this.set(table, owner, fillFields(recordSchemas[table], record, owner, table));
  }

  addView(owner: string, subject: ViewSubject): void {
    const view = createView(this.session.getStored(), subject);
    this.#ids.set(owner, view.id);
    this.set("views", owner, view);
  }
}

function fillFields(schema: unknown, value: object, owner: string, table: string): object {
  function wordAt(path: string): string {
    // A drawn name applies only while it stands for the item's name.
    const field = path.replace(/\.\d+/g, "").replace("drawnName.name", "name");
    return wordFor(owner, field);
  }
  return fillTextFields(schema, value, wordAt, table) as object;
}

function describeItems(author: DesignAuthor): void {
  const { session, idOf } = author;
  const measurements = [{ ratePerSecond: 5, meanMs: 20 }];
  run(session, renameDesign, { name: wordFor("design", "name") });
  run(session, setMetadata, fillFields(designMetadataSchema, {}, "design", "about") as DesignMetadata);
  for (const owner of ["gateway", "billing"]) {
    author.fill("nodes", owner, { measurements });
    run(session, setLink, { id: idOf(owner), link: `https://example.com/${wordFor(owner, "nodes.link")}` });
  }
  author.set("nodes", "member", { description: wordFor("member", "nodes.description") });
  author.set("nodes", "group", { collapsed: true });
  for (const owner of ["visit", "charge"]) author.fill("edges", owner);
  author.fill("journeys", "buy", { measurements });
  author.fill("journeys", "refund", { measurements, route: [] });
  for (const owner of ["order", "invoice"]) author.fill("entities", owner);
  author.newId("endpoint", "endpoint");
  author.fill("endpoints", "endpoint", { method: "POST", journey: idOf("buy") });
}

function addDecisions(author: DesignAuthor): void {
  const { session, idOf } = author;
  author.newId("decision", wordFor("decision", "decisions.title"));
  author.fill("decisions", "decision");
  const copy = {
    title: wordFor("copied proposal", "decisions.alternatives.title"),
    text: wordFor("copied proposal", "decisions.alternatives.text"),
  };
  author.newId("old decision", "decision");
  const title = wordFor("old decision", "decisions.title");
  author.set("decisions", "old decision", { title, date: "2026-11-02", alternatives: [copy], listsProposals: true });
  for (const owner of ["billing", "api"]) {
    run(session, acceptFinding, {
      finding: { rule: "spof", at: [idOf(owner)] },
      title: `${node(owner)} is a single point of failure`,
      reason: wordFor(owner, "decisions.text"),
    });
  }
}

function addAnnotations(author: DesignAuthor): void {
  const { session, idOf } = author;
  author.newId("note", "note");
  author.fill("annotations", "note", { type: "note", position });
  run(session, setLink, { id: idOf("note"), link: `https://example.com/${wordFor("note", "annotations.link")}` });
  const tables = [
    { shows: "entity", of: idOf("order") },
    { shows: "entity", of: idOf("invoice") },
    { shows: "steps", of: idOf("buy") },
    { shows: "endpoints" },
  ] as const;
  for (const [index, table] of tables.entries()) {
    const id = nextId(session.getStored(), "table");
    const annotation = { id, type: "text", position: { x: 400 * index, y: 1000 }, text: "", ...table } as const;
    run(session, addAnnotation, { annotation, kinds });
  }
  run(session, (design) => succeed(withLiveTables(design, catalog)), null);

  // Decoders ignore bytes after the end of a PNG, so the word there stands for the image's pixels.
  const png = testPng();
  const bytes = Buffer.concat([Buffer.from(png.data, "base64"), Buffer.from(wordFor("image", "images.data"))]);
  const bounds = { position: { x: 400, y: 700 }, size: { width: 80, height: 60 } };
  const annotation = { id: author.newId("image", "image"), type: "image", ...bounds } as const;
  run(session, addImage, { image: { ...png, data: bytes.toString("base64") }, annotation, kinds });
}

function addScenariosAndViews(author: DesignAuthor): void {
  const { session, idOf } = author;
  author.newId("swap", wordFor("swap", "scenarios.name"));
  author.fill("scenarios", "swap", { question: { type: "swap", target: idOf("store") } });
  const outage = {
    id: author.newId("outage", "scenario"),
    effects: [{ type: "down", target: idOf("billing") }],
  } as const;
  run(session, addScenario, { scenario: outage });

  const design = session.getStored();
  author.addView("selection view", selectionSubject(design, [idOf("billing"), idOf("api")]));
  author.addView("journey view", journeySubject(design, idOf("buy")));
  author.addView("group view", groupSubject(design, idOf("group")));
  author.addView("scenario view", questionSubject(design, outage));
  for (const owner of ["front view", "journey view"]) {
    const note = { id: nextId(session.getStored(), "note"), type: "note", position };
    author.fill("views", owner, { annotations: [note] });
  }
}

/** Imports, types, and draws a design that has a unique word in every text field. */
export async function createMarkedDesign(): Promise<MarkedDesign> {
  const imported = importCompose();
  const { session } = openEditableSession(imported);
  const pane = await openText(imported, session);
  pane.editor.dispatch({ selection: { anchor: pane.text().length } });
  pane.insert(`\n${typedLines.join("\n")}\n`);
  await pane.sync.flush();
  const author = new DesignAuthor(session);
  describeItems(author);
  addDecisions(author);
  addAnnotations(author);
  addScenariosAndViews(author);
  return { design: session.getStored(), idOf: author.idOf };
}
