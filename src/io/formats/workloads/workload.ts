import type { Tier } from "#src/analysis/inference/tiers.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Settings } from "#src/core/design/document.ts";
import { definedFields } from "#src/core/util/collections.ts";
import type {
  ImportedComponent,
  ImportedConnection,
  ImportedSizes,
  SourceLocation,
} from "#src/io/import/imported-graph.ts";
import { type EvidenceKind, rankOf } from "../../import/evidence.ts";
import type { Editable } from "../../import/flow/flow-graph.ts";

/** Text that might contain an address. It might also contain a secret, so it must never be copied to the graph. */
export interface SourceText {
  readonly text: string;
  /** True if not even a host name in it may be shown. */
  readonly isSecret?: boolean;
  readonly at: SourceLocation;
}

/** An environment variable. Workloads that get it from one anchor, file, or ConfigMap share the `at` object. */
export interface Variable extends SourceText {
  readonly name: string;
  /** True if the value comes from a file or Secret that wasn't provided. */
  readonly isUnset?: boolean;

  /** True if an autoscaler's trigger names it as the source of the workload's jobs. */
  readonly isTrigger?: boolean;
}

/** One destination of a route. */
export interface Backend {
  readonly target: Workload;
  /** Backends with the same group are copies of one service. */
  readonly targetGroup?: string;
  /** Backends with the same route divide its requests. Defaults to the target group. */
  readonly route?: string;
  /** Relative to the route's other backends. Defaults to 1. */
  readonly weight?: number;
  /** True if the proxy asks it about each request before routing it. */
  readonly isCheck?: boolean;
  /** Connection settings, such as `timeoutMs` and `retries`. Invalid values are left out. */
  readonly settings?: Settings;
}

/** A connection that the source declares. A route carries traffic, but a dependency might only set the start order. */
export interface Link extends Backend {
  /** Defaults to "declared". A start order is "shape". */
  readonly evidenceKind?: EvidenceKind;
  readonly evidence: string;
  readonly at: SourceLocation;
}

/** A deployed component, in the terms that all formats share. `buildGraph` adds its type, calls, and limits. */
export interface Workload extends Editable<ImportedComponent> {
  readonly at: SourceLocation;
  readonly namespace?: string;
  readonly image?: string;
  /** The name of the build context's folder, if the image is built from source. */
  readonly buildName?: string;

  /** A name from the name table, for a resource that has no image. */
  readonly product?: string;
  readonly command: readonly SourceText[];
  readonly variables: readonly Variable[];
  /** True if more variables come from a ConfigMap or Secret that wasn't provided. */
  readonly lacksVariables?: boolean;
  /** Compose labels, which configure proxies such as Traefik. */
  readonly labels?: readonly Variable[];
  /** Mounted configuration files. `at` is the first line of the content. */
  readonly configs: readonly SourceText[];
  readonly ports: readonly number[];
  readonly links: Link[];
  sizes: ImportedSizes;
  readonly tier: Tier;
  /** True if the source doesn't state its type. */
  readonly isContainer?: boolean;
  /** By target. */
  readonly calls: Map<Workload, Call>;
  readonly callers: Set<Workload>;
  /** True for a service that Plimsoll exported, which needs no guesses. */
  readonly isExported?: boolean;
}

export const commandOf = ({ command, at }: Workload): SourceText => ({
  text: command.map(({ text }) => text).join(" "),
  at: { ...(command[0]?.at ?? at) },
});

/** Without a route's weights, the workloads behind one address divide its requests by their instances. */
export const toBackend = (item: Workload | Backend): Backend =>
  "target" in item ? item : { target: item, weight: item.sizes.instances ?? 1 };

export interface Address {
  /** In lowercase. */
  readonly host: string;
  readonly port?: number;
  readonly scheme?: string;
}

/** Returns the workloads that receive the traffic that `caller` sends to an address. */
export type AddressResolver = (address: Address, caller: Workload) => readonly (Workload | Backend)[];

export function emptySettings(): Omit<Workload, "key" | "name" | "at"> {
  return {
    command: [],
    variables: [],
    configs: [],
    ports: [],
    links: [],
    sizes: {},
    tier: "app",
    calls: new Map(),
    callers: new Set(),
  };
}

export interface Call extends Omit<ImportedConnection, "key" | "source" | "target"> {
  /** Set if an address leads to the target. */
  readonly backend?: Backend;
  readonly address?: Address;
}

/** Returns false if the source declares that a workload doesn't keep running. */
export const isActive = ({ skipped, supportRole }: Workload): boolean => (skipped ?? supportRole) === undefined;

/** Adds a call, or combines its evidence with that of an earlier one. */
export function addCall(source: Workload, target: Workload, call: Call): void {
  if (source === target) return;
  const existing = source.calls.get(target);
  const [first, second] = existing && (call.guess || !existing.guess) ? [existing, call] : [call, existing ?? call];
  const { evidenceKind = "declared" } = rankOf(second) < rankOf(first) ? second : first;
  // A start order confirms a shared address.
  const isConfirmed = evidenceKind === "shape" && first.evidenceKind !== second.evidenceKind;
  source.calls.set(target, {
    ...omit(second, "guess"),
    ...first,
    evidenceKind: isConfirmed ? "address" : evidenceKind,
    isShared: first.isShared === true && second.isShared === true,
    ...definedFields({ variables: call.variables && [...(existing?.variables ?? []), ...call.variables].slice(0, 20) }),
  });
  target.callers.add(source);
}

export const activeTargets = ({ calls }: Workload): Workload[] => [...calls.keys()].filter(isActive);

export const activeCallers = ({ callers }: Workload): Workload[] => [...callers].filter(isActive);

export function addGroup(group: ImportedComponent, members: readonly Workload[]): ImportedComponent {
  for (const member of members) if (!member.isExported) member.parent = group.key;
  return { isGroup: true, kind: "boundary", ...group };
}
