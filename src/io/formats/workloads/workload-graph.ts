import type { SourceLocation } from "#src/io/import/imported-graph.ts";
import type { Classification, Tier } from "./classify-workload.ts";
import type { Address, Backend, SourceText, Workload } from "./workload.ts";

/** A classified workload with its calls, by target. */
export interface Member extends Classification {
  readonly workload: Workload;
  readonly calls: Map<Member, Call>;
  readonly callers: Set<Member>;
  /** The evidence, if the source only suggests the component. */
  readonly guess?: string;
}

export interface Call {
  readonly at: SourceLocation;
  readonly evidence?: string;
  readonly guess?: string;
  readonly skipped?: string;
  /** True if only a start order suggests the call. */
  readonly isDependency?: boolean;
  /** The names of the variables that contain the target's address. */
  readonly variables?: readonly string[];
  /** The fraction of the requests, if the target is one member of a cluster. */
  readonly fraction?: number;
  /** Set if an address leads to the target. */
  readonly backend?: Backend;
  readonly address?: Address;
  readonly consumerEvidence?: SourceText;
}

/** If an application has more workers than this, each does one kind of job. */
export const maxGeneralWorkers = 3;

export const hasTier = (member: Member, ...tiers: readonly Tier[]): boolean => tiers.includes(member.tier);

/** Returns true for the team's own code, which can call anything. */
export const isApplication = (member: Member): boolean => hasTier(member, "frontend", "app", "worker");

export const isOwnGateway = ({ kind, kindGuess, product }: Member): boolean =>
  kind === "api-gateway" && kindGuess !== undefined && product === undefined;

export const isBackingService = (member: Member): boolean => hasTier(member, "store", "broker");

export const isReplica = ({ workload }: Member): boolean =>
  /replica|slave|follower|standby|secondary/i.test(workload.name);

export const isActive = (member: Member): boolean => member.skipped === undefined;

/** Adds a call. If there already is one, it stays, unless the new one is better evidence. */
export function addCall(source: Member, target: Member, call: Call): void {
  if (source === target) return;
  const existing = source.calls.get(target);
  const variables = [...(existing?.variables ?? []), ...(call.variables ?? [])].slice(0, 20);
  const isBetter = existing === undefined || (existing.guess !== undefined && call.guess === undefined);
  const isDependency = call.isDependency === true && existing?.isDependency !== false;
  source.calls.set(target, {
    ...(call.backend && { backend: call.backend }),
    ...(call.address && { address: call.address }),
    ...(isBetter ? call : existing),
    variables,
    isDependency,
  });
  target.callers.add(source);
}

export function updateCall(source: Member, target: Member, changes: Partial<Call>): void {
  const call = source.calls.get(target);
  if (call !== undefined) source.calls.set(target, { ...call, ...changes });
}

export function removeCall(source: Member, target: Member): void {
  source.calls.delete(target);
  target.callers.delete(source);
}

export function activeTargets(source: Member): Member[] {
  return [...source.calls].filter(([target, call]) => isActive(target) && !call.skipped).map(([target]) => target);
}

export function activeCallers(target: Member): Member[] {
  return [...target.callers].filter((source) => isActive(source) && !source.calls.get(target)?.skipped);
}
