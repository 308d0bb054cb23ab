import { catalog } from "#library/catalog.ts";
import {
  guessNodesForRole,
  guessThirdPartyRole,
  hasPurposeInName,
  statesOtherPurpose,
} from "#src/analysis/inference/names/role-hints.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { journeyName } from "#src/core/design/names.ts";
import { callsFrom, edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { excluding, findById, idsOf, isSubset, unique } from "#src/core/util/collections.ts";
import { mapNodes } from "../../questions/map-design.ts";
import type { Question, Role, SharedRoleId } from "../../questions/question.ts";
import { categoryOf, isIn, nodesOf, sourcesOf } from "../node-queries.ts";
import type { Confirmations, JourneyPath, RoleMatch } from "../sketch-reading.ts";
import { fillsAny } from "./shared-roles.ts";

/** These act on a request before a service handles it. */
const gateRoles: readonly SharedRoleId[] = ["admission-control", "rate-limiter", "load-balancer", "cdn"];

function nodesOfRoleType(design: Design, { types, namedTypes = [] }: Role): readonly DesignNode[] {
  return [...design.nodes.values()].filter((node) => fillsAny(design, node, [...types, ...namedTypes]));
}

/**
 * Returns the IDs of the nodes whose type and position let them fill the role. If neither its type nor its name makes a
 * component a gate, it must be where requests enter.
 */
export function candidatesForRole(design: Design, role: Role): readonly string[] {
  const typed = nodesOfRoleType(design, role);
  if (role.types.length === 0 || !isSubset(role.types, gateRoles)) return idsOf(typed);
  const named = namedForRole(design, role);
  const isAtEntry = ({ id }: DesignNode): boolean =>
    sourcesOf(design, id).some((caller) => caller.kind === "cdn" || isIn(design, caller.id, "source", "router"));
  return idsOf(typed.filter((node) => fillsAny(design, node, role.types) || named.includes(node) || isAtEntry(node)));
}

/** Returns the nodes that the diagram assigns to the role: by their names, or else by their connections' labels. */
export function namedForRole(design: Design, role: Role): readonly DesignNode[] {
  const named = guessNodesForRole(design, nodesOfRoleType(design, role), role);
  // A location service in front of a location cache isn't the store itself.
  const caches = role.types[0] === "cache" ? named.filter((node) => fillsAny(design, node, ["cache"])) : [];
  return named.filter(
    ({ id }) =>
      !isIn(design, id, "server") ||
      !callsFrom(design, id).some(({ target }) => caches.some((cache) => cache.id === target)),
  );
}

interface RoleContext {
  readonly design: Design;
  readonly question: Question;
  readonly roles: readonly Role[];
  readonly paths: readonly JourneyPath[];
  readonly unneededIds: ReadonlySet<string>;
  /** The roles that the holders of entities fill. */
  readonly stores: readonly RoleMatch[];
  readonly confirmations: Confirmations | undefined;
}

export function matchRoles(context: RoleContext): readonly RoleMatch[] {
  const { stores } = context;
  const roles = context.roles.flatMap((role) => {
    if (stores.some(({ id }) => id === role.id)) return [];
    const { likeliest, others, isUnclear } = rankCandidates(context, role);
    const confirmed = new Map(Object.entries(context.confirmations?.roles ?? {})).get(role.id);
    const nodes = confirmed?.filter((id) => candidatesForRole(context.design, role).includes(id)) ?? likeliest;
    if (role.isOptional && nodes.length === 0) return [];
    const offRoute = nodes.length > 0 || confirmed ? [] : idsOf(namedForRole(context.design, role));
    return {
      ...(offRoute.length > 0 && { offRoute }),
      id: role.id,
      name: role.name,
      nodes: unique([...nodes, ...nodes.flatMap((id) => replicasOf(context.design, id))]),
      candidates: [...likeliest, ...others],
      isUnclear: isUnclear && confirmed === undefined && offRoute.length === 0,
    };
  });
  return [...stores.filter((store) => findById(stores, store.id) === store), ...roles];
}

export function replicasOf(design: Design, id: string): readonly string[] {
  if (!isIn(design, id, "store")) return [];
  return callsFrom(design, id)
    .filter(({ target, settings }) => settings?.["mode"] === "replication" || isIn(design, target, "replica"))
    .map(({ target }) => target);
}

function rankCandidates(
  { design, question, roles, paths, unneededIds }: RoleContext,
  role: Role,
): { readonly likeliest: readonly string[]; readonly others: readonly string[]; readonly isUnclear: boolean } {
  const candidates = candidatesForRole(design, role).filter((id) => !unneededIds.has(id));
  const rank = (nodes: readonly DesignNode[], isUnclear: boolean) => {
    const likeliest = idsOf(nodes);
    return { likeliest, others: excluding(candidates, likeliest), isUnclear };
  };
  const rolePaths = paths.filter(({ journey }) => role.journeys?.includes(journey) ?? true);
  const usedIds = new Set(rolePaths.flatMap(({ nodes, laterNodes }) => [...nodes, ...laterNodes]));
  // A job or a component that is reached only for display takes part in a journey without being on its path.
  const isInvolved = ({ id }: DesignNode): boolean =>
    role.journeys === undefined ||
    usedIds.has(id) ||
    edgesFrom(design, id).some(({ target }) => usedIds.has(target)) ||
    edgesTo(design, id).some(({ source, drawnOnly }) => drawnOnly === true && usedIds.has(source));
  const named = namedForRole(design, role)
    .filter(({ id }) => !unneededIds.has(id))
    .filter(isInvolved);
  // A component that's named for the whole system can fill any role.
  const subject = [question.title, role.name, ...(role.journeys ?? []).map((id) => journeyName(design, id))].join(" ");
  // A third party is named for its vendor, and a component that pushes to clients can push anything.
  const isFree = (node: DesignNode): boolean =>
    categoryOf(node) === "external" ||
    (role.types.includes("connection-holder") && fillsAny(design, node, ["connection-holder"])) ||
    !statesOtherPurpose(node, subject);

  const taken = new Set(idsOf(roles.flatMap((other) => (other.isOptional ? [] : namedForRole(design, other)))));
  const free = nodesOf(design, candidates).filter((node) => !taken.has(node.id) && isFree(node));
  const usesOf = ({ id }: DesignNode): number =>
    rolePaths.filter(({ nodes, laterNodes }) => nodes.includes(id) || laterNodes.includes(id)).length;
  const mainPath = paths.find(({ journey }) => journey === role.journeys?.[0]);
  const isWaitedFor = ({ id }: DesignNode): boolean => mainPath?.nodes.includes(id) === true;
  // A named component can do its job through another, as a trie builder does through the cache that serves requests.
  const standsIn = (node: DesignNode): boolean =>
    isWaitedFor(node) &&
    (edgesTo(design, node.id).some(({ source }) => named.some(({ id }) => id === source)) ||
      (fillsAny(design, node, role.types) && !named.some(({ id }) => mainPath?.laterNodes.includes(id))));
  if (named.length > 0) return rank([...named, ...(named.some(isWaitedFor) ? [] : free.filter(standsIn))], false);
  const typeIndexOf = (node: DesignNode): number => role.types.findIndex((type) => fillsAny(design, node, [type]));
  const pool = free
    .filter((node) => fillsAny(design, node, guessableTypes(role)) && (role.journeys === undefined || usesOf(node) > 0))
    .toSorted(
      (a, b) =>
        Number(isWaitedFor(b)) - Number(isWaitedFor(a)) ||
        usesOf(b) - usesOf(a) ||
        typeIndexOf(a) - typeIndexOf(b) ||
        Number(hasPurposeInName(a)) - Number(hasPurposeInName(b)),
    );
  const mayFill = (node: DesignNode): boolean =>
    isInvolved(node) && !taken.has(node.id) && (role.types.length === 0 || typeIndexOf(node) >= 0);
  const [first] = pool;
  // A component that is named for something else may fill this one too, so the candidate is asked about it.
  if (first === undefined) return rank([], nodesOf(design, candidates).some(mayFill));
  // A component that more of the role's journeys use is likelier, whatever its name.
  const busier = nodesOf(design, candidates).find((node) => mayFill(node) && usesOf(node) > usesOf(first));
  if (busier !== undefined && !isWaitedFor(first)) return rank([busier], true);
  const peers = findSets(design, catalog).get(first.id)?.members ?? [first.id];
  const members = pool.filter(({ id }) => peers.includes(id));
  const copies = new Set(members.flatMap(({ id }) => [id, ...replicasOf(design, id)]));
  return rank(
    members,
    pool.some(({ id }) => !copies.has(id)),
  );
}

/** A payment or notification provider has a known job, so only a hint makes it another kind of third party. */
function guessableTypes({ types }: Role): readonly SharedRoleId[] {
  return types.map((type) => (type === "third-party" ? "partner" : type));
}

const thirdPartyRoles: readonly SharedRoleId[] = [
  "third-party",
  "partner",
  "payment-provider",
  "notification-provider",
];

/**
 * Changes a guessed type to a third party if the component calls nothing and its name ends in a hint of such a role. By
 * its name alone, a "partner exchange" is a message broker and a "card processor" is a worker.
 */
export function withThirdParties(design: Design, roles: readonly Role[]): Design {
  const thirdParties = roles.filter(({ types }) => types.length > 0 && isSubset(types, thirdPartyRoles));
  return mapNodes(design, (node) => {
    if (!isGuessed(node, "kind") || callsFrom(design, node.id).length > 0) return node;
    if (["external", "source"].includes(categoryOf(node) ?? "")) return node;
    const role = guessThirdPartyRole(node, thirdParties);
    if (role === undefined) return node;
    const kind = role.types.find((type) => type.endsWith("-provider")) ?? "external-api";
    const { settings: _settings, ranges: _ranges, ...bare } = node;
    return { ...bare, kind, guessed: {} };
  });
}
