import type { UnreadLimit } from "#src/io/import/imported-graph.ts";
import { parseWhole } from "../workloads/quantities.ts";
import { fieldsAt, nodeAt, type OptionalNode, textAt, type YamlNode } from "../workloads/yaml-node.ts";
import type { Resource } from "./manifests.ts";

/** Null for a value that the design gets. Otherwise, the reason that it doesn't. */
const marks = new WeakMap<YamlNode, string | null>();

export function markRead(node: OptionalNode): void {
  if (node !== undefined) marks.getOrInsertComputed(node, () => null);
}

export function markUnread(node: OptionalNode, reason: string): void {
  if (node !== undefined) marks.set(node, reason);
}

/** Parses a size or limit. If it's valid, it's no longer listed as unread. */
export function take<Value>(
  parse: (text: string) => Value | undefined,
  parent: OptionalNode,
  ...path: readonly string[]
): Value | undefined {
  const node = nodeAt(parent, ...path);
  const value = node?.text === undefined ? undefined : parse(node.text);
  if (value !== undefined) markRead(node);
  return value;
}

export const takeCount = (parent: OptionalNode, ...path: readonly string[]): number | undefined =>
  take(parseWhole, parent, ...path);

const limitKeys =
  /limit|timeout|retr(?:y|ies)|tries|replica(?:s|count)|concurren|parallel|connections|pool_?size|max[-_]?(?:client|conn|fails)|weight|bandwidth|autoscal|canary-by|circuitbreak|heap|partitions|shards|cpu|memory|\/actions\.|(?:deadline|polling|cooldown)(?:seconds|interval|period)|^(?:resources|size|hard|behavior|connectionPool|outlierDetection|inFlightReq|loadBalancer|healthCheck|fault|mirrors?|requestMirror|traffic|minAvailable|maxUnavailable|updatePolicy|resourcePolicy|jvmOptions|shared_buffers|schedule)$/i;
/** These describe rollouts, scheduling, and content, or they're read as a whole. */
const otherKeys =
  /^(?:status|managedFields|env|labels|selector|matchLabels|headers|volumes|lifecycle|securityContext|progressDeadlineSeconds|backoffLimit)$|Probe$|HistoryLimit$|[sS]trategy$|^preferredDuring|^deployment\.kubernetes/;
const wrapperKeys = /^(?:spec|template|jobTemplate|metadata|annotations|containers|initContainers)$/;
const resourceKeys = /^(?:resources|limits|requests)$/;
/** A name is clear without these, as in "ephemeral-storage" or "limit-rps". */
const qualifiers = /^.*\.(?:limits|requests)\.(?!cpu|memory|storage)|resources\.(?:limits|requests)\.|^[\w.]+\.io\//;
const perClientKeys = /nginx.*\/limit-(?:rps|rpm|connections|burst)|rate-limit-connections/;

const hasMark = (node: YamlNode): boolean => marks.has(node) || childrenOf(node).some(([, child]) => hasMark(child));

/** A list item goes by its name or type, if it has one. */
function childrenOf(node: YamlNode): readonly (readonly [string, YamlNode])[] {
  const nameOf = (item: YamlNode) => textAt(item, "resource", "name") ?? textAt(item, "type") ?? textAt(item, "name");
  return node.items?.map((item) => [nameOf(item) ?? "", item]) ?? fieldsAt(node);
}

/** Returns the sizes and limits of a resource that no reader took. */
export function findUnreadLimits({ node: root }: Resource, prefix: string): readonly UnreadLimit[] {
  const visit = (node: YamlNode, path: readonly string[], isLimit: boolean): readonly UnreadLimit[] => {
    const [mark, children] = [marks.get(node), childrenOf(node)];
    if (mark === null || (children.length === 0 && !node.text)) return [];
    if (mark !== undefined || (isLimit && !hasMark(node) && !(node.fields && resourceKeys.test(path.at(-1) ?? "")))) {
      const attribute = `${prefix}${path.join(".").replace(qualifiers, "")}`.trim().slice(0, 200);
      const reason =
        mark ?? (perClientKeys.test(path.join()) ? "The limit applies to each client IP address" : undefined);
      return [{ attribute, at: node.at, ...(reason && { reason }) }];
    }
    return children.flatMap(([key, child]) => {
      const field = node.items === undefined ? key.slice(0, 200) : "";
      const next = key === "" || wrapperKeys.test(field) ? path : [...path, key.slice(0, 100)];
      return otherKeys.test(field) ? [] : visit(child, next, isLimit || limitKeys.test(field));
    });
  };
  return visit(root, [], false).slice(0, 50);
}
