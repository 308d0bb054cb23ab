import type { Design, DesignNode, Journey } from "#src/core/design/document.ts";
import { formatNameList } from "#src/core/findings/rules/rule-helpers.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { createSketch, depthsFrom, forwards, isService, type SketchNode } from "#src/core/inference/sketch.ts";
import { Draft } from "../text-syntax/design-draft.ts";
import type { ParsedRate } from "../text-syntax/parsed-text.ts";
import { planRates } from "../text-syntax/plan-rates.ts";
import { type BuiltNode, toLabel } from "./build-nodes.ts";
import type { ImportChoices } from "./import-preview.ts";
import type { ImportRows } from "./import-rows.ts";
import type { ImportedJourney } from "./imported-graph.ts";

/** The key of the client that an import adds. */
export const addedClientKey = "(users)";

const round = (rate: number): number => Number(rate.toPrecision(6));

function typedRates({ readsPerSecond = 0, writesPerSecond = 0, ratePerSecond = 0 }: ImportChoices): ParsedRate[] {
  const rates: ParsedRate[] = [
    { operation: "read", perSecond: readsPerSecond },
    { operation: "write", perSecond: writesPerSecond },
  ];
  const split = rates.filter(({ perSecond }) => perSecond > 0);
  return split.length > 0 || !(ratePerSecond > 0)
    ? split
    : [{ operation: "read", perSecond: ratePerSecond, isTotal: true }];
}

export const hasTypedRates = (choices: ImportChoices): boolean => typedRates(choices).length > 0;

/**
 * Adds a client at the entry points, and journeys with the typed rates, which the clients share equally. If the source
 * names no entry point, a client is added only for traffic, at the components that nothing calls.
 */
export function addTraffic(
  design: Design,
  built: readonly BuiltNode[],
  choices: ImportChoices,
  rows: ImportRows,
): { readonly design: Design; readonly clientId?: string } {
  const rates = typedRates(choices);
  const nodes = [...createSketch(inferTraffic(design), []).nodes.values()];
  const components = new Map(built.map(({ node, component }) => [node.id, component]));
  const clients = nodes.filter(({ role, outgoing }) => role === "source" && outgoing.length > 0);
  const stated = nodes.filter(({ record }) => components.get(record.id)?.entryPoint !== undefined);
  const entries = findEntries(stated, clients.length === 0 && rates.length > 0 ? nodes : []);
  const draft = new Draft(design);
  let sources = clients.map(({ record }) => record);
  let client: DesignNode | undefined;
  const [first] = entries;
  if (first !== undefined) {
    const names = formatNameList(entries.map(({ record }) => record.name ?? record.id));
    const { entryPoint = `Nothing else calls ${names}`, at } = components.get(first.record.id) ?? {};
    const id = draft.newId("users");
    const row = { id: `component:${addedClientKey}`, title: `Users call ${names}`, reason: entryPoint, nodeId: id };
    if (rows.toggle("guessed", { ...row, ...(at && { at }) }, true)) {
      client = { id, kind: "client", name: "Users", guessed: {} };
      draft.nodes.set(id, client);
      for (const { record } of entries) {
        const edgeId = draft.newId(`${id}-to-${record.id}`);
        draft.edges.set(edgeId, { id: edgeId, source: id, target: record.id, guessed: {} });
      }
    }
    // Without the client, the traffic starts at the entry points themselves.
    sources =
      client === undefined && sources.length > 0 ? sources : client ? [client] : entries.map(({ record }) => record);
  }
  if (rates.length > 0 && sources.length === 0)
    rows.warn({ message: "No component can take the traffic. Add a client and connect it." });
  const shares = rates.map((rate) => ({ ...rate, perSecond: round(rate.perSecond / sources.length) }));
  for (const source of sources.slice(0, 100))
    planRates(source, { at: { from: 0, to: 0 }, rates: shares }, draft, () => {});
  return { design: draft.design, ...(client && { clientId: client.id }) };
}

function takesRequests(node: SketchNode): boolean {
  const { role, kind } = node;
  if (role === "source" || kind === "worker") return false;
  return forwards(node) || isService(node) || kind === "undecided" || kind === "websocket-gateway";
}

/** A published port behind a proxy is usually for debugging, so an entry point that nothing calls is preferred. */
function findEntries(stated: readonly SketchNode[], others: readonly SketchNode[]): readonly SketchNode[] {
  const isUncalled = ({ incoming }: SketchNode) => incoming.length === 0;
  const serving = stated.filter(takesRequests);
  const isCalledByClient = ({ incoming }: SketchNode) => incoming.some(({ source }) => source.role === "source");
  if (serving.length > 0) {
    const behindEntries = depthsFrom(serving.flatMap(({ outgoing }) => outgoing.map(({ target }) => target)));
    const outer = serving.filter((node) => !behindEntries.has(node));
    return connectedFirst(outer.length > 0 ? outer : serving.slice(0, 1)).filter((node) => !isCalledByClient(node));
  }
  const roots = connectedFirst(others.filter((node) => takesRequests(node) && isUncalled(node)));
  if (roots.length > 0) return roots;
  const components = others.filter(({ role }) => role !== "container" && role !== "source");
  return [components.find(takesRequests) ?? components.find(isUncalled) ?? []].flat();
}

/** A component that calls nothing would take a share of the traffic away from the rest of the design. */
function connectedFirst(nodes: readonly SketchNode[]): readonly SketchNode[] {
  const connected = nodes.filter(({ outgoing }) => outgoing.length > 0);
  return connected.length > 0 ? connected : nodes;
}

/**
 * Returns the measured journeys at their real rates. Typed rates override the measured ones, and the journeys share
 * them in proportion to their sampled requests.
 */
export function measuredJourneys(
  journeys: readonly ImportedJourney[],
  ids: ReadonlyMap<string, string>,
  nodes: ReadonlyMap<string, BuiltNode>,
  choices: ImportChoices,
): readonly Journey[] {
  const { samplingRate = 1 } = choices;
  const rates = typedRates(choices);
  const operationOf = ({ operation = "read" }: ImportedJourney) => operation;
  const typedShare = (journey: ImportedJourney): number =>
    rates.reduce((sum, { operation, perSecond, isTotal }) => {
      const matching = isTotal ? [] : journeys.filter((other) => operationOf(other) === operation);
      const peers = matching.length > 0 ? matching : journeys;
      const requests = peers.reduce((total, peer) => total + peer.requests, 0);
      return peers.includes(journey) ? sum + (perSecond * journey.requests) / Math.max(1, requests) : sum;
    }, 0);
  return journeys.flatMap((journey) => {
    const { key, at: _at, guess: _guess, skipped: _skipped, requests: _requests, ratePerSecond, ...fields } = journey;
    const source = nodes.get(journey.source)?.node.id;
    if (source === undefined) return [];
    const rate = rates.length > 0 ? typedShare(journey) : ratePerSecond && ratePerSecond / samplingRate;
    return {
      ...fields,
      id: ids.get(key) ?? key,
      ...(fields.name !== undefined && { name: toLabel(fields.name) }),
      source,
      ...(rate !== undefined && { ratePerSecond: round(rate) }),
    };
  });
}
