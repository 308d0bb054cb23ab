import type { Design } from "#src/core/design/document.ts";
import { maxBy, unique } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { required } from "#src/core/util/required.ts";
import type { Usage } from "./usages.ts";

/** The action of each type of remedy, from the most disruptive to the least. Component names complete it. */
export const remedyActions = {
  queue: "Queue writes to",
  shards: "Shard",
  "read-copy": "Move reads off",
  batching: "Batch background writes to",
  cache: "Add caches in front of",
  cdn: "Add CDNs in front of",
  "read-replicas": "Add read replicas to",
  "larger-machine": "Resize",
  "scale-out": "Scale out",
  quota: "Raise the quotas of",
  repartition: "Repartition",
  pooler: "Add connection poolers in front of",
  redundancy: "Add redundancy to",
  "connection-limit": "Raise the connection limits of",
  units: "Add capacity to",
  limit: "Raise the limits of",
  instances: "Add instances to",
} as const;

export type RemedyType = keyof typeof remedyActions;

export interface RemedyText {
  readonly type: RemedyType;
  /** ID of the component that the remedy changes, or that it adds a component in front of. */
  readonly node: string;
  /** Set if it's for several members of a set: their IDs, including `node`, in file order. */
  readonly members?: readonly string[];
  /** An imperative phrase, such as "Add a cache in front of Orders". */
  readonly title: string;
  /** The drawback, as one or two sentences. Empty if there is none. */
  readonly tradeOff: string;
  /** Values that the remedy assumes, such as "The cache of Orders has a hit ratio of 80%." */
  readonly assumptions: readonly string[];
}

/** The components that a title names. For one component, both fields are its name. */
export interface TitleSubject {
  /** "the three shards" */
  readonly name: string;
  /** "each of the three shards" */
  readonly each: string;
  readonly isPlural: boolean;
}

export type TitleFor = (subject: TitleSubject) => string;

/** A change to a design. It applies to the design that it was found for, at any instance counts. */
export interface Remedy extends RemedyText {
  /** Returns the title of the same change to other components. */
  readonly titleFor?: TitleFor;
  /** The predicted utilization of the resource, as a fraction of its utilization without the remedy. */
  readonly remaining: number;
  /** The factor by which routine changes can grow the capacity before this one is due. Default 1. */
  readonly slack?: number;
  /** The count of partitions, shards, replicas, or vCPUs that it sets. If several remedies set one, the largest wins. */
  readonly size?: number;
  /** Set if it splits a stream for a consumer. `split` leaves the consumer as it is. */
  readonly consumer?: { readonly ids: readonly string[]; readonly name: string; readonly split: Remedy };
  /** Set if it also scales out another component. `title` leaves that out, for when a later remedy sets the count. */
  readonly alsoScales?: { readonly id: string; readonly title: string };
  /** Names the setting that it changes, if that isn't the size that other remedies of its type set. */
  readonly subject?: string;
  /** Set if the remedy adds a cache or a CDN. */
  readonly hitRatio?: number;
  apply(design: Design): Design;
}

/** A remedy, the reason that the design rules it out, or null if it's irrelevant or already in place. */
export type Offer = Remedy | string | null;

/** A resource to relieve. */
export interface Need extends Usage {
  /** The utilization to bring it down to. */
  readonly target: number;
  /** The further growth that a migration must allow for, so that it happens only once. Default 1. */
  readonly growth?: number;
  /** The instance count, if it must also cover a specific failure. */
  readonly instances?: number | undefined;
}

/** Returns the factor by which the capacity must grow. */
export const excessOf = ({ utilization, target }: Need): number => utilization / target;

export const membersOf = ({ node, members = [node] }: RemedyText): readonly string[] => members;

export const isRemedy = (offer: Offer): offer is Remedy => offer !== null && typeof offer !== "string";

/** Whether a change takes no more than a deployment. */
export const isRoutine = ({ type }: RemedyText): boolean => type === "instances" || type === "limit";

/** Whether a change can follow the load in small increments. */
export const isGradual = (remedy: RemedyText): boolean =>
  isRoutine(remedy) || ["scale-out", "units", "quota", "connection-limit"].includes(remedy.type);

/** Whether a team would keep a change after the load falls again. */
export const isPermanent = ({ type }: RemedyText): boolean =>
  ["queue", "shards", "read-copy", "batching", "cache", "cdn"].includes(type);

/** Remedies with the same key size the same thing, so together they're one change. */
export function changeKey({ remedy, need }: { readonly remedy: Remedy; readonly need: Need | null }): string {
  const isPerResource = ["units", "quota", "limit"].includes(remedy.type);
  const [first = remedy.node] = membersOf(remedy);
  if (!isPerResource) return `${remedy.subject ?? remedy.type} ${first}`;
  return `${need?.resource} ${need?.id === remedy.node ? first : need?.id}`;
}

/** Describes remedies with one `changeKey` by the size that results: the largest of a shared resource, or else the last. */
export function finalChange(remedies: readonly Remedy[]): Remedy {
  const final = required(
    maxBy(remedies.toReversed(), ({ size = 0 }) => size),
    "remedy",
  );
  const consumers = unique(remedies.flatMap(({ consumer }) => consumer?.name ?? []));
  return final.consumer ? { ...final, title: splitTitle(final.consumer.split, consumers) } : final;
}

export function splitTitle(split: RemedyText, consumers: readonly string[]): string {
  return `${split.title}, for more instances of ${joinWithAnd(consumers)}`;
}

/** Drops the instance count from a title if another of these remedies replaces that count. */
export function withoutReplacedCount(remedy: Remedy, remedies: readonly Remedy[]): Remedy {
  const { alsoScales } = remedy;
  const isReplaced = remedies.some(({ type, node }) => type === "scale-out" && node === alsoScales?.id);
  return alsoScales && isReplaced ? { ...remedy, title: alsoScales.title } : remedy;
}

/** Whether a remedy only corrects the instance count of a consumer that one of these splits already scales. */
export function adjustsSplit({ type, node }: RemedyText, remedies: readonly Remedy[]): boolean {
  return type === "instances" && remedies.some(({ consumer }) => consumer?.ids.includes(node));
}
