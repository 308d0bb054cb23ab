import { detailsOf } from "#library/details.ts";
import { isFed } from "#src/analysis/inference/entities/follow-writes.ts";
import { hasPurpose, statesOtherPurpose } from "#src/analysis/inference/names/role-hints.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { callsFrom, edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { excluding, idsOf, unique } from "#src/core/util/collections.ts";
import { flattenTest, sharedRolesIn } from "../../questions/journey-keywords.ts";
import type { Question, SharedRoleId } from "../../questions/question.ts";
import { categoryOf, sourcesOf } from "../node-queries.ts";
import { namedForRole } from "../roles/match-roles.ts";
import { fillsAny, isSharedRole } from "../roles/shared-roles.ts";
import type { Confirmations, UnneededComponent } from "../sketch-reading.ts";

/** An interviewer accepts a few additions beyond the requirements if the candidate says what they're for. */
const maxExplainedAdditions = 2;
/** With more types of data store than this, a name no longer excuses an addition. */
const maxStoreKinds = 5;
/** Two databases can have obvious jobs without names, such as Postgres for accounts and Cassandra for events. */
const maxUnexplainedDatabases = 2;

export function findUnneeded(
  design: Design,
  question: Question,
  confirmations?: Confirmations,
): readonly UnneededComponent[] {
  const assigned = new Set([
    ...idsOf((question.roles ?? []).flatMap((role) => namedForRole(design, role))),
    ...Object.values(confirmations?.roles ?? {}).flat(),
  ]);
  const components = [...design.nodes.values()].filter(
    (node) => !["source", "container"].includes(categoryOf(node) ?? "source"),
  );
  const reasons = new Map<string, string>();
  for (const node of components) {
    // Monitoring is commonly drawn without connections, because it connects to everything.
    const isIsolated = edgesFrom(design, node.id).length + edgesTo(design, node.id).length === 0;
    if (isIsolated && node.kind !== "log-pipeline" && !fillsAny(design, node, ["monitor"]))
      reasons.set(node.id, "it isn't connected to anything");
  }
  const open = components.filter(({ id }) => !assigned.has(id) && !reasons.has(id));

  const storeKinds = new Set(components.filter((node) => categoryOf(node) === "store").map(({ kind }) => kind));
  // Among this many types of store, an optional component needs a name, a label, or a caller that says what it's for.
  const extrasFor = (node: DesignNode): readonly SharedRoleId[] =>
    storeKinds.size < maxStoreKinds ||
    hasPurpose(design, node) ||
    sourcesOf(design, node.id).some((caller) => statesOtherPurpose(caller, ""))
      ? (question.extras ?? [])
      : [];
  const additions = open.filter(
    (node) =>
      detailsOf(node.kind).unneededReason !== undefined &&
      !fillsAny(design, node, ["cache"]) &&
      !fillsAny(design, node, expectedRolesOf({ ...question, extras: extrasFor(node) })) &&
      // A vector index fills no role, but a question that allows a search index allows it too.
      !extrasFor(node).some((id) => id === node.kind) &&
      // Paging an engineer is part of operating any system.
      sourcesOf(design, node.id).some(({ kind }) => kind !== "monitoring") &&
      // Archiving a stream or a database is routine.
      !(node.kind === "object-storage" && isFed(design, node.id)),
  );
  // A provider such as Stripe needs no explanation, because it has only one use.
  const explained = additions
    .filter((node) => categoryOf(node) === "external" || hasPurpose(design, node))
    .slice(0, storeKinds.size > maxStoreKinds ? 0 : maxExplainedAdditions);
  for (const node of additions)
    if (!explained.includes(node)) reasons.set(node.id, detailsOf(node.kind).unneededReason ?? "");

  const unexplained = open.filter((node) => !reasons.has(node.id) && !hasPurpose(design, node));
  const databases = unexplained.filter(
    (node) => categoryOf(node) === "store" && node.kind !== "shard" && fillsAny(design, node, ["database"]),
  );
  const kinds = unique(databases.map(({ kind }) => kind)).slice(0, maxUnexplainedDatabases);
  for (const { id, kind } of databases)
    if (!kinds.includes(kind)) reasons.set(id, "the design has other databases, and nothing says what this one stores");

  const brokers = unexplained.filter((node) => fillsAny(design, node, ["queue"]));
  const endsOf = ({ id }: DesignNode): string =>
    JSON.stringify([
      edgesTo(design, id)
        .map(({ source }) => source)
        .sort(),
      callsFrom(design, id)
        .map(({ target }) => target)
        .sort(),
    ]);
  for (const node of brokers) {
    const first = brokers.find((other) => endsOf(other) === endsOf(node));
    if (first !== undefined && first.kind !== node.kind)
      reasons.set(node.id, `${nodeName(design, first.id)} already connects the same components`);
  }
  return components.flatMap(({ id }) =>
    reasons.has(id) ? [{ node: id, reason: `${nodeName(design, id)} isn't needed: ${reasons.get(id)}` }] : [],
  );
}

/** Returns the shared roles that the question asks for or allows. */
export function expectedRolesOf(question: Question): readonly SharedRoleId[] {
  const { roles = [], paths = {}, extras = [], expects } = question;
  const tested = expects
    .flatMap(({ test }) => flattenTest(test))
    .flatMap((test) => (test.type === "has" ? test.parts : []));
  const ids = [
    ...sharedRolesIn(question, [
      ...tested.filter((selector) => selector.startsWith("@")),
      ...roles.map(({ id }) => `@${id}`),
    ]),
    ...extras,
    ...(Object.values(paths).some(({ isPublic }) => isPublic) ? ["cdn"] : []),
  ];
  // These broad roles include specialized types, but asking for one doesn't justify those.
  const broad: readonly string[] = [
    "service",
    "worker",
    "database",
    "replicated-database",
    "partitioned-database",
    "rate-limiter",
    "admission-control",
    "circuit-breaker",
  ];
  return excluding(ids, broad).filter(isSharedRole);
}
