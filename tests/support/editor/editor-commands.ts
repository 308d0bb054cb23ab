import { kindDirectory as kinds } from "#library/catalog.ts";
import { setDesignCardStyle } from "#src/analysis/editing/drawing/fit-card-styles.ts";
import { resizeItem, setDescription } from "#src/analysis/editing/drawing/resize-item.ts";
import { reverseConnection } from "#src/analysis/editing/drawing/reverse-connection.ts";
import { resetRoute } from "#src/analysis/editing/journeys/call-commands.ts";
import { setEdgeParallel } from "#src/analysis/editing/journeys/call-order.ts";
import { appendStep, clearSteps, copySteps, setEdgeSteps } from "#src/analysis/editing/journeys/number-steps.ts";
import { keepLoad } from "#src/analysis/editing/keep-load.ts";
import { changeComponentType } from "#src/analysis/inference/change-component-type.ts";
import { swapProduct } from "#src/analysis/planning/swap/swap-product.ts";
import { withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import {
  acceptProposal,
  removeProposal,
  renameProposal,
  saveProposal,
  setProposalNote,
} from "#src/analysis/proposals/proposal-commands.ts";
import { adjustLine } from "#src/core/design/commands/adjust-line.ts";
import { alignItems, distributeItems } from "#src/core/design/commands/align-items.ts";
import { allowGuesses } from "#src/core/design/commands/allow-guesses.ts";
import { addAnnotation, addImage, updateAnnotation } from "#src/core/design/commands/annotation-commands.ts";
import {
  acceptFinding,
  removeDecisions,
  setFailureAnswer,
  setReason,
} from "#src/core/design/commands/decision-commands.ts";
import { renameDesign, setMetadata, setPrices, setRequirements } from "#src/core/design/commands/design-commands.ts";
import { connectNodes, renameEdge, reorderEdge } from "#src/core/design/commands/edge-commands.ts";
import {
  removeEndpoint,
  removeEntity,
  setEndpoint,
  setEntity,
} from "#src/core/design/commands/edit-entities-and-endpoints.ts";
import { dropItems, fitContainer, groupItems, setParent } from "#src/core/design/commands/group-commands.ts";
import { duplicateItems, pasteFragment } from "#src/core/design/commands/insert-copies.ts";
import {
  addSimilarJourney,
  removeJourney,
  setJourneyOperation,
  setRate,
  updateJourney,
} from "#src/core/design/commands/journey-commands.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import { addNode, renameNode, setMonthlyCost, setProduct } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { resizeContainer } from "#src/core/design/commands/resize-container.ts";
import { reconnectEdge, setDrawnOnly } from "#src/core/design/commands/rewire-commands.ts";
import { setRouteCalls } from "#src/core/design/commands/route-commands.ts";
import { addScenario, removeScenario } from "#src/core/design/commands/scenario-commands.ts";
import { setIcon } from "#src/core/design/commands/set-icon.ts";
import { setLink } from "#src/core/design/commands/set-link.ts";
import {
  setEdgeSetting,
  setRange,
  setSetting,
  setSettings,
  setTraits,
} from "#src/core/design/commands/setting-commands.ts";
import { shiftItems } from "#src/core/design/commands/shift-items.ts";
import { lockItems, pasteStyle, reorderItems, setStyle } from "#src/core/design/commands/style-commands.ts";
import type { Command, Design, DesignEdge, DesignNode, Journey, TableName } from "#src/core/design/document.ts";
import { copyFragment } from "#src/core/design/fragment.ts";
import { nextId } from "#src/core/design/ids.ts";
import type { Random } from "#src/core/util/random.ts";
import { addBetween } from "#src/editor/canvas/edges/edge-insertion.ts";
import type { Session } from "#src/editor/session/session.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import type { TextView } from "#src/io/live-text/text-view.ts";
import { testPng } from "#tests/support/design/sample-images.ts";
import { pickWith, randomTextEdit } from "./random-edits.ts";
import { addView } from "./views.ts";

interface Targets {
  readonly design: Design;
  readonly node: DesignNode;
  readonly other: DesignNode;
  readonly edge: DesignEdge;
  readonly journey: Journey;
  /** The ID of a random record in a table, or a missing ID if the table is empty. */
  readonly idIn: (table: TableName) => string;
  readonly groupId: string;
  /** From 2 to 40. */
  readonly count: number;
}

type CommandRunner = (targets: Targets) => ReturnType<Command<null>>;

const size = { width: 420, height: 260 };
const position = { x: -640, y: -480 };

function copyOptions(design: Design) {
  const newId = (prefix: string, reserved?: ReadonlySet<string>): string => nextId(design, prefix, reserved);
  return { newId, offset: { x: 24, y: 24 }, kinds };
}

const newService = (design: Design): DesignNode => ({ id: nextId(design, "service"), kind: "service", position });

const drawingRunners: Readonly<Record<string, CommandRunner>> = {
  setColor: ({ design, node }) => setStyle(design, { ids: [node.id], style: { color: "red" }, kinds }),
  setLineStyle: ({ design, edge }) => setStyle(design, { ids: [edge.id], style: { dash: "dotted" }, kinds }),
  pasteStyle: ({ design, node, other }) =>
    pasteStyle(design, { ids: [node.id], from: { ...other, highlight: "green" }, kinds }),
  setDesignCardStyle: ({ design }) =>
    setDesignCardStyle(design, { cardStyle: design.cardStyle === "icon" ? "card" : "icon" }),
  setDescription: ({ design, node }) => setDescription(design, { id: node.id, text: "Takes orders." }),
  setLink: ({ design, node }) => setLink(design, { id: node.id, link: "https://example.com/docs" }),
  setIcon: ({ design, node }) => setIcon(design, { ids: [node.id], icon: "lucide:star" }),
  setImageIcon: ({ design, node, count }) => setIcon(design, { ids: [node.id], icon: testPng("logo", count) }),
  lockItems: ({ design, node }) => lockItems(design, { ids: [node.id], isLocked: node.locked !== true }),
  reorderItems: ({ design, idIn }) => reorderItems(design, { ids: [idIn("annotations")], to: "back" }),
  moveNodes: ({ design, node }) => moveNodes(design, { positions: new Map([[node.id, position]]) }),
  shiftItems: ({ design, node }) => shiftItems(design, { positions: new Map([[node.id, position]]), kinds }),
  dropItems: ({ design, node }) =>
    dropItems(design, { ids: [node.id], positions: new Map([[node.id, position]]), kinds }),
  alignItems: ({ design, node, other }) => alignItems(design, { ids: [node.id, other.id], side: "left", kinds }),
  distributeItems: ({ design }) => distributeItems(design, { ids: [...design.nodes.keys()], axis: "x", kinds }),
  resizeItem: ({ design, node }) => resizeItem(design, { id: node.id, size }),
  resizeContainer: ({ design, groupId }) => resizeContainer(design, { id: groupId, size }),
  fitContainer: ({ design, groupId }) => fitContainer(design, { id: groupId, kinds }),
  adjustLine: ({ design, edge }) => adjustLine(design, { id: edge.id, changes: { labelAt: 0.25 }, kinds }),
  setEdgeSteps: ({ design, edge, count }) => setEdgeSteps(design, { id: edge.id, steps: [count] }),
  appendStep: ({ design, edge }) => appendStep(design, { id: edge.id }),
  clearSteps: ({ design }) => clearSteps(design, null),
  copySteps: ({ design, journey }) => copySteps(design, { journeyId: journey.id }),
  addAnnotation: ({ design }) =>
    addAnnotation(design, { annotation: { id: nextId(design, "note"), type: "note", position }, kinds }),
  updateAnnotation: ({ design, idIn }) => {
    const annotation = design.annotations.get(idIn("annotations")) ?? { id: "missing", type: "note" };
    return updateAnnotation(design, { annotation: { ...annotation, colour: "blue" }, kinds });
  },
  addImage: ({ design, count }) => {
    const annotation = { id: nextId(design, "image"), position, size };
    return addImage(design, { image: testPng("chart", count), annotation, kinds });
  },
};

const componentRunners: Readonly<Record<string, CommandRunner>> = {
  addNode: ({ design }) => addNode(design, { node: { ...newService(design), guessed: {} }, kinds }),
  renameNode: ({ design, node }) => renameNode(design, { id: node.id, name: "Redis" }),
  changeComponentType: ({ design, node }) => changeComponentType(design, { id: node.id, kind: "worker" }),
  setProduct: ({ design, node }) => setProduct(design, { id: node.id, product: "PostgreSQL" }),
  swapProduct: ({ design, node }) => swapProduct(design, { target: node.id, to: "MySQL" }),
  setMonthlyCost: ({ design, node, count }) => setMonthlyCost(design, { id: node.id, monthlyCost: count }),
  setSetting: ({ design, node, count }) => setSetting(design, { id: node.id, key: "instances", value: count, kinds }),
  setSettings: ({ design, node, count }) => setSettings(design, { id: node.id, settings: { latencyMs: count }, kinds }),
  setTraits: ({ design, node }) => setTraits(design, { of: "nodes", id: node.id, traits: { deduplicates: true } }),
  setRange: ({ design, node }) =>
    setRange(design, { of: "nodes", id: node.id, key: "latencyMs", range: [0.1, 900], kinds }),
  setReason: ({ design, node }) => setReason(design, { id: node.id, reason: "It's cheaper." }),
  setFailureAnswer: ({ design, node }) =>
    setFailureAnswer(design, { id: node.id, of: "whole", question: "detect", text: "An alert fires." }),
  groupItems: ({ design, node }) =>
    groupItems(design, { ids: [node.id], container: { id: nextId(design, "group"), kind: "boundary" }, kinds }),
  setParent: ({ design, node, groupId }) => setParent(design, { ids: [node.id], parent: groupId, kinds }),
  duplicateItems: ({ design, node }) => duplicateItems(design, { ids: [node.id], ...copyOptions(design) }),
  pasteFragment: ({ design, node, other }) =>
    pasteFragment(design, { fragment: copyFragment(design, [node.id, other.id]), ...copyOptions(design) }),
  removeNode: ({ design, node }) => removeItems(design, { ids: [node.id] }),
  removeGroup: ({ design, groupId }) => removeItems(design, { ids: [groupId], children: "lift" }),
  removeAnnotation: ({ design, idIn }) => removeItems(design, { ids: [idIn("annotations")] }),
};

const trafficRunners: Readonly<Record<string, CommandRunner>> = {
  connectNodes: ({ design, node, other }) =>
    connectNodes(design, { edge: { id: nextId(design, "edge"), source: node.id, target: other.id }, kinds }),
  renameEdge: ({ design, edge }) => renameEdge(design, { id: edge.id, name: "save order" }),
  reorderEdge: ({ design, edge }) => reorderEdge(design, { id: edge.id, index: 0 }),
  reconnectEdge: ({ design, edge, node }) => reconnectEdge(design, { id: edge.id, target: node.id, kinds }),
  reverseConnection: ({ design, edge }) => reverseConnection(design, { id: edge.id }),
  addBetween: ({ design, edge }) =>
    addBetween(design, { id: edge.id, node: newService(design), secondId: nextId(design, "edge"), kinds }),
  setDrawnOnly: ({ design, edge }) => setDrawnOnly(design, { id: edge.id, drawnOnly: !edge.drawnOnly, kinds }),
  setEdgeSetting: ({ design, edge, count }) => setEdgeSetting(design, { id: edge.id, key: "timeoutMs", value: count }),
  setEdgeParallel: ({ design, edge, idIn }) => setEdgeParallel(design, { id: edge.id, with: idIn("edges") }),
  removeEdge: ({ design, edge }) => removeItems(design, { ids: [edge.id] }),
  setRate: ({ design, journey, count }) => setRate(design, { source: journey.source, ratePerSecond: count }),
  keepLoad: ({ design, count }) => keepLoad(design, { load: count }),
  addSimilarJourney: ({ design, journey }) =>
    addSimilarJourney(design, { id: nextId(design, "journey"), source: journey.source }),
  updateJourney: ({ design, journey }) => updateJourney(design, { journey: { ...journey, keywords: ["cart"] } }),
  setJourneyOperation: ({ design, journey }) => setJourneyOperation(design, { journey, operation: "write" }),
  setRouteCalls: ({ design, journey, edge }) =>
    setRouteCalls(design, { journeyId: journey.id, callerId: edge.source, calls: [{ edge: edge.id }] }),
  resetRoute: ({ design, journey }) => resetRoute(design, { journeyId: journey.id }),
  removeJourney: ({ design, journey }) => removeJourney(design, { id: journey.id }),
  allowGuesses: ({ design }) => allowGuesses(design, null),
};

const documentRunners: Readonly<Record<string, CommandRunner>> = {
  renameDesign: ({ design, count }) => renameDesign(design, { name: `Design ${count}` }),
  setMetadata: ({ design }) => setMetadata(design, { summary: "Sells books." }),
  setPrices: ({ design, count }) => setPrices(design, { prices: { discount: count / 100 } }),
  setRequirements: ({ design, count }) => setRequirements(design, { requirements: { peakFactor: count } }),
  addScenario: ({ design, node }) =>
    addScenario(design, { scenario: { id: nextId(design, "scenario"), effects: [{ type: "down", target: node.id }] } }),
  removeScenario: ({ design, idIn }) => removeScenario(design, { id: idIn("scenarios") }),
  acceptFinding: ({ design, node }) =>
    acceptFinding(design, { finding: { rule: "cache.down", at: [node.id] }, title: "Outage", reason: "It's rare." }),
  removeDecisions: ({ design, idIn }) => removeDecisions(design, { ids: [idIn("decisions")] }),
  setEntity: ({ design }) => setEntity(design, { entity: { id: nextId(design, "entity"), name: "Invoice" } }),
  removeEntity: ({ design, idIn }) => removeEntity(design, { id: idIn("entities") }),
  setEndpoint: ({ design }) =>
    setEndpoint(design, { endpoint: { id: nextId(design, "endpoint"), method: "POST", path: "/carts" } }),
  removeEndpoint: ({ design, idIn }) => removeEndpoint(design, { id: idIn("endpoints") }),
};

/** These run on the stored design, whichever proposal or view is open. */
const storedRunners: Readonly<Record<string, CommandRunner>> = {
  saveProposal: ({ design, count }) => {
    const proposed = { ...withoutProposals(design), requirements: { peakFactor: count } };
    return saveProposal(design, { id: `plan-${count}`, name: `Plan ${count}`, proposed });
  },
  renameProposal: ({ design, idIn }) => renameProposal(design, { id: idIn("proposals"), name: "Next year" }),
  setProposalNote: ({ design, idIn }) => setProposalNote(design, { id: idIn("proposals"), note: "It's faster." }),
  removeProposal: ({ design, idIn }) => removeProposal(design, { id: idIn("proposals") }),
  acceptProposal: ({ design, idIn }) => acceptProposal(design, { id: idIn("proposals"), date: "2026-12-22" }),
};

function pickTargets(design: Design, random: Random): Targets {
  const pick = pickWith(random);
  const nodes = [...design.nodes.values()];
  const components = nodes.filter(({ kind }) => !kinds.isContainer(kind));
  return {
    design,
    node: pick(components),
    other: pick(components),
    edge: pick(design.edges.values()),
    journey: pick(design.journeys.values()),
    idIn: (table) => pick(design[table].keys()) ?? "missing",
    groupId: pick(nodes.filter(({ kind }) => kinds.isContainer(kind)))?.id ?? "missing",
    count: 2 + random.below(39),
  };
}

/** Makes one edit with random arguments. The session can reject it. */
export type EditorCommand = (session: Session, random: Random) => unknown;

function runWith(method: "run" | "runOnStored", runners: Readonly<Record<string, CommandRunner>>) {
  return Object.entries(runners).map(([name, runner]): readonly [string, EditorCommand] => [
    name,
    (session, random) => session[method](name, (design) => runner(pickTargets(design, random)), null),
  ]);
}

function typeText(session: Session, edit: (view: TextView) => string): void {
  const design = session.getDesign();
  const isProposal = session.getState().proposalId !== null;
  session.applyDesign("Edit text", editText(design, edit(showText(design)), { isProposal }).design, "text");
}

const sessionCommands: Readonly<Record<string, EditorCommand>> = {
  typeComment: (session) => typeText(session, ({ text }) => `# To review\n${text}`),
  typeLine: (session, random) =>
    typeText(session, (view) => {
      const { from, to, insert } = randomTextEdit(view, random);
      return view.text.slice(0, from) + insert + view.text.slice(to);
    }),
  addView(session, random) {
    const { node } = pickTargets(session.getDesign(), random);
    addView(session, { name: "Detail", members: [node.id] });
  },
  undo: (session) => session.undo(),
};

/** Requires a design with a component, a connection, and a journey. */
export const editorCommands: readonly (readonly [name: string, command: EditorCommand])[] = [
  ...runWith("run", { ...drawingRunners, ...componentRunners, ...trafficRunners, ...documentRunners }),
  ...runWith("runOnStored", storedRunners),
  ...Object.entries(sessionCommands),
];
