import { isDatabase, prefer } from "#src/analysis/inference/find-missing-calls.ts";
import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import { mentionsRedis } from "#src/analysis/inference/names/product-families.ts";
import { isConsumerKind } from "#src/analysis/inference/sketch.ts";
import { hasTier, isApplication } from "#src/analysis/inference/tiers.ts";
import { nonEmpty, onlyItem } from "#src/core/util/collections.ts";
import { isPublic } from "../evidence.ts";
import {
  callersOf,
  type FlowCall,
  type FlowGraph,
  type FlowNode,
  isActiveCall,
  setKind,
  targetsOf,
} from "./flow-graph.ts";
import { sample } from "./review-calls.ts";

const consumingLabel = /\b(?:consum|subscri|poll|pull|listen|read|receiv|dequeu)/i;
const producingText = /produc[ei]|publish|emit|push|enqueu|generat|outbox|crawl|scrap|\b(?:send|writ)(?!er)/i;
const reactingNames = /notif|mail|search|index|analytic|audit/i;
const serverNames = /api|server|web|^app$|backend/i;
const jobQueueNames = /celery_+broker|bull|sidekiq|(?:job|task|async)s?[-_ ](?:queue|broker|rabbit|mq)/i;

/** If an application has more workers than this, each does one kind of job. */
const maxGeneralWorkers = 3;

/**
 * Marks the connections to a broker that take messages from it. Redis becomes a queue if it holds a worker's jobs.
 * @param hasAllCalls false if a service that nothing calls may still get a guessed caller
 */
export function findConsumers(flow: FlowGraph, hasAllCalls: boolean): void {
  const code = flow.active.filter((node) => isApplication(node) && !node.component.supportRole);
  const hasFront = flow.active.some(isPublicFront);
  const reasons = new Map(
    code.map((node) => [node, findReason(node, hasAllCalls) ?? explainPublishedPort(node, hasFront)]),
  );
  const usedBy = (test: (node: FlowNode) => boolean) => new Set(flow.active.filter(test).flatMap(targetsOf));
  const [served, fed] = [usedBy((node) => node.tier !== "worker"), usedBy((node) => !reasons.get(node))];
  // A broker's only user is a consumer if other code takes the requests.
  if (!hasAllCalls && code.some((node) => node.tier === "app" && takesRequests(node)))
    for (const node of flow.active) if (node.tier === "broker" && callersOf(node).length === 1) fed.add(node);
  // If the source shows where a broker's messages go, a connection into it is a publish.
  const delivering = new Set(code.flatMap(callersOf));
  // These push to their subscriptions, so code can't poll them.
  for (const node of flow.active) if (/SNS|EventBridge|Cloud Tasks/.test(`${node.product}`)) delivering.add(node);
  for (const [node, reason] of reasons) {
    const triggers = callersOf(node).filter(
      ({ tier, kind }) => tier === "broker" || (kind === "cache" && isConsumerKind(node.kind)),
    );
    const calls = node.outgoing.filter(
      (call) => isActiveCall(call) && !call.connection.isUndirected && !producingText.test(call.connection.label ?? ""),
    );
    for (const { connection, target } of calls)
      if (target.tier === "broker" && consumingLabel.test(connection.label ?? "") && !triggers.includes(target))
        connection.consumerEvidence ??= `The connection is labeled “${connection.label}”`;
    if (reason !== undefined && triggers.length === 0 && !calls.some(isConsuming)) {
      // The source's own evidence of a consumer needs no producer.
      const mayFeed = ({ target }: FlowCall): boolean =>
        !delivering.has(target) &&
        (node.component.consumerEvidence ? target.tier === "broker" || served.has(target) : fed.has(target));
      for (const { connection } of chooseQueues(node, calls.filter(mayFeed))) {
        connection.consumerEvidence = reason;
        if (node.kind === "service" && isPortless(node)) setKind(node, "worker", { reason });
      }
    }
    for (const target of [...triggers, ...calls.filter(isConsuming).map((call) => call.target)])
      if (target.kind === "cache")
        setKind(target, "queue", { reason: `${node.name} takes its jobs from it`, alternative: "cache" });
  }
  if (flow.isDeployment) for (const broker of flow.active) if (!delivering.has(broker)) settleConsumers(broker);
}

const takesRequests = (node: FlowNode): boolean => isPublic(node.component) || node.incoming.some(isActiveCall);
const isPortless = (node: FlowNode): boolean => node.component.ports?.length === 0 && !node.incoming.some(isActiveCall);
const isConsuming = ({ connection }: FlowCall): boolean => connection.consumerEvidence !== undefined;

/** Returns the evidence that a component gets its work from a broker. */
function findReason(node: FlowNode, hasAllCalls: boolean): string | undefined {
  const { name, consumerEvidence, access } = node.component;
  if (consumerEvidence !== undefined) return consumerEvidence;
  if (takesRequests(node) || producingText.test(name)) return undefined;
  if (isConsumerKind(node.kind)) return `${name} is a worker, and nothing else gives it work`;
  if (access === undefined || serverNames.test(name)) return undefined;
  return hasAllCalls || isPortless(node) ? `Nothing else calls ${name}` : undefined;
}

/** Returns true for a router or frontend that takes users' requests, and whose backends the source lists. */
function isPublicFront(node: FlowNode): boolean {
  const isFront = hasTier(node, "router", "frontend") || node.kind === "web-server";
  return isFront && isPublic(node.component) && targetsOf(node).some(isApplication);
}

/** Developers also publish a consumer's port, for its health check or a debugger. */
function explainPublishedPort(node: FlowNode, hasFront: boolean): string | undefined {
  const { name, access } = node.component;
  const isUncalled = node.tier === "app" && !node.incoming.some(isActiveCall);
  if (!isUncalled || !isPublic(node.component) || !access?.isIncidental) return undefined;
  if (producingText.test(name) || serverNames.test(name) || targetsOf(node).some(isApplication)) return undefined;
  if (parseName(name).entries.some(({ kind }) => isConsumerKind(kind)))
    return `Nothing calls ${name}, and its name suggests a background process`;
  return hasFront && reactingNames.test(name)
    ? `No route leads to ${name}, and its name suggests a consumer`
    : undefined;
}

/** If a name or stronger evidence singles out a worker's job queue, the worker publishes to its other brokers. */
function chooseQueues(worker: FlowNode, calls: readonly FlowCall[]): readonly FlowCall[] {
  const namesOf = ({ target, connection }: FlowCall): string => `${target.name} ${connection.variables}`;
  const brokers = calls.filter(({ target }) => target.tier === "broker" && target.kind !== "dead-letter-queue");
  const caches = calls.filter(
    ({ target: { kind, name, component } }) =>
      worker.tier === "worker" && kind === "cache" && mentionsRedis(`${component.hints} ${name}`),
  );
  const named = onlyItem([...brokers, ...caches].filter((call) => jobQueueNames.test(namesOf(call))));
  if (named === undefined && brokers.length > 0) return prefer(brokers, ({ connection }) => !connection.isShared);
  const unnamed = caches.filter(({ target }) => !/(?<!elasti)cache|session/i.test(target.name));
  const queue =
    named ??
    caches.find((call) => /broker|queue|celery|job|task/i.test(namesOf(call))) ??
    (callersOf(worker).length === 0 && onlyItem(unnamed));
  return queue ? [queue] : [];
}

function settleConsumers({ name, kind, tier, incoming }: FlowNode): void {
  const calls = incoming.filter(isActiveCall);
  const consumers = calls.filter(isConsuming);
  if (tier === "broker" && consumers.length === 0 && calls.every(({ source }) => takesRequests(source))) {
    // Services that react to events are named for it. Of two services, it's the one that stores the result.
    const reacting =
      nonEmpty(calls.filter(({ source }) => reactingNames.test(source.name))) ??
      calls.filter(({ source }) => kind === "queue" && calls.length === 2 && onlyStores(source));
    for (const { source, connection } of reacting.length < calls.length ? reacting : [])
      connection.consumerEvidence = `Nothing else consumes from ${name}, and ${source.name} is the likeliest to`;
  }
  // Many consumers with one image read different topics, so they don't each get every message.
  for (const [image, group] of Map.groupBy(kind === "stream" ? consumers : [], ({ source }) =>
    source.component.hints?.join(),
  ))
    for (const { connection } of image && group.length > maxGeneralWorkers ? group : []) {
      connection.settings = { ...connection.settings, calls: 1 / group.length };
      connection.consumerEvidence = `${group.length} consumers are assumed to share the messages equally`;
    }
}

function onlyStores({ outgoing }: FlowNode): boolean {
  const targets = sample(outgoing).map(({ target }) => target);
  return targets.some(isDatabase) && !targets.some(isApplication);
}
