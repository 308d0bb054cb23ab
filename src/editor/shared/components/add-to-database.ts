import { catalog, kindDirectory } from "#library/catalog.ts";
import { findShardLabels } from "#src/analysis/sets/shard-labels.ts";
import { applyEach } from "#src/core/design/commands/command-result.ts";
import { setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Design, Settings } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { recordName } from "#src/core/design/names.ts";
import type { Session } from "#src/editor/session/session.ts";

/** The component types that become a setting of the database that they're added to. */
export const additions: ReadonlyMap<string, { readonly setting: string; readonly noun: string }> = new Map([
  ["shard", { setting: "shards", noun: "shard" }],
  ["read-replica", { setting: "replicasPerShard", noun: "replica" }],
]);

interface DatabaseAddition {
  /** The undo label and drop hint: "Add a shard to Orders". */
  readonly label: string;
  /** Only the settings that change. */
  readonly settings: Settings;
}

/**
 * Returns the result of adding a Shard or Read replica to a database. Null for any other pair of types, and for a
 * shard if the database's shards are drawn.
 */
export function databaseAddition(design: Design, id: string, kind: string): DatabaseAddition | null {
  const node = design.nodes.get(id);
  const addition = additions.get(kind);
  const field = catalog.get(node?.kind ?? "")?.form.find(({ name }) => name === addition?.setting);
  if (node === undefined || addition === undefined || field === undefined) return null;
  const { settings = {} } = node;
  const isReplica = addition.noun === "replica";
  if (!isReplica && findShardLabels(design, catalog).has(id)) return null;
  const target = isReplica && Number(settings["shards"]) > 1 ? "each shard of " : "";
  return {
    label: `Add a ${addition.noun} to ${target}${recordName(node)}`,
    settings: {
      // The first replica shares the reads with the primary, unless the user has routed them.
      ...(isReplica && !settings[field.name] && { readFrom: userSettings(node)["readFrom"] ?? "both" }),
      [field.name]: Number(settings[field.name] ?? field.defaultValue) + 1,
    },
  };
}

export const applyAddition: Command<{ readonly id: string; readonly kind: string }> = (design, { id, kind }) => {
  const changes = Object.entries(databaseAddition(design, id, kind)?.settings ?? {});
  return applyEach(design, changes, (next, [key, value]) => setSetting(next, { id, key, value, kinds: kindDirectory }));
};

/** Adds a shard or replica to a database and selects it. Returns false if the types don't combine. */
export function addToDatabase(session: Session, id: string, kind: string): boolean {
  const addition = databaseAddition(session.getDesign(), id, kind);
  if (addition === null) return false;
  if (session.runOrNotify(addition.label, applyAddition, { id, kind })) session.select([id], []);
  return true;
}

export function addToSelectedDatabase(session: Session, kind: string): boolean {
  const [id, ...others] = session.getState().selectedNodes;
  return id !== undefined && others.length === 0 && addToDatabase(session, id, kind);
}
