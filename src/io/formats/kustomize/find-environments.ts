import { excluding, idsOf, maxOf, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { indexBy } from "#src/io/import/collections.ts";
import type { ReadInput, SourceFile } from "#src/io/import/graph-reader.ts";
import { environmentIn } from "#src/io/import/pages.ts";
import { baseName, folderOf, isInside } from "#src/io/import/paths.ts";
import { catchReadError } from "#src/io/import/read-error.ts";
import { collect, nodeAt, textAt } from "../workloads/yaml-node.ts";
import { isKustomization } from "./kustomization-file.ts";
import { ManifestFiles, relevantDocuments } from "./manifest-files.ts";

interface Environment {
  readonly name: string;
  /** Kustomizations and plain manifests, in the order in which they apply. */
  readonly files: readonly SourceFile[];
  readonly workloadCount: number;
}

interface Definition {
  readonly id: string;
  readonly namespace: string | undefined;
  readonly isWorkload: boolean;
}

/** A kustomization or a plain manifest that can be deployed on its own. */
interface Unit {
  readonly file: SourceFile;
  readonly isOverlay: boolean;
  /** An overlay's folder, or a manifest's file. */
  readonly path: string;
  readonly definitions: readonly Definition[];
}

/** Scans instead of parsing, because all environments together can exceed the read budget. */
function scanDefinitions({ text }: SourceFile): readonly Definition[] {
  return relevantDocuments(text).flatMap((document) => {
    const metadata = /\bmetadata"?:(.*(?:\n[ \t#].*){0,50})/.exec(document)?.[1] ?? "";
    const [name, namespace] = ["name", "namespace"].map(
      (key) => new RegExp(`[\\s{,"]${key}"?: *["']?([\\w.-]+)`).exec(metadata)?.[1],
    );
    const kind = /(?:^kind|\bkind"|[{,] ?kind): *["']?(\w+)/m.exec(document)?.[1];
    const isWorkload = /\bcontainers"?:/.test(document) && /\bimage"?:/.test(document);
    return name ? { id: `${kind} ${name}`, namespace, isWorkload } : [];
  });
}

const isEnvironmentName = (name: string): boolean => environmentIn(name) === name;
const isBase = (path: string): boolean => /(?:^|\/)_?(?:bases?|common|shared)$/.test(path);
const overlayNameIn = (path: string): string | undefined =>
  /(?:^|\/)(?:overlays?|envs?|environments)\/([^/]+)/.exec(path)?.[1];

function findUnits({ files, findFile }: ReadInput): { units: readonly Unit[]; unlisted: readonly SourceFile[] } {
  const loader = new ManifestFiles(findFile);
  // A broken overlay fails only if it's selected.
  const rootOf = (file: SourceFile) => valueOrNull(catchReadError(() => loader.parse(file)))?.[0];
  const roots = new Map(files.filter(isKustomization).map((file) => [file, rootOf(file)]));
  const given = [...roots.keys()];
  const listedIn = (file: SourceFile, keys: string): readonly SourceFile[] =>
    collect(roots.get(file), keys).flatMap((entry) => loader.find(nodeAt(entry, "path") ?? entry, true) ?? []);
  const included = new Map<SourceFile, readonly SourceFile[]>();
  // The loop also visits the bases that it adds, which are outside the imported folder.
  for (const file of roots.keys()) {
    const members = listedIn(file, "resources bases components");
    included.set(file, members);
    for (const base of members.filter(isKustomization)) roots.getOrInsertComputed(base, () => rootOf(base));
  }
  const fileKeys = "resources bases components patches patchesStrategicMerge transformers generators";
  const listed = new Set([...roots.keys()].flatMap((file) => listedIn(file, fileKeys)));
  const isEnvironment = (folder: string): boolean =>
    !isBase(folder) && (isEnvironmentName(baseName(folder)) || overlayNameIn(folder) === baseName(folder));
  // One environment can be the base of another, but "apps/prod" is only a part of "clusters/prod".
  const parts = new Set(
    [...included].flatMap(([file, bases]) => bases.filter(({ path }) => labelOf(path) === labelOf(file.path))),
  );
  const overlays = given
    .filter((file) => textAt(roots.get(file), "kind") !== "Component" && !parts.has(file))
    .filter((file) => !listed.has(file) || isEnvironment(folderOf(file.path)));
  const loose = files.filter((file) => !roots.has(file) && !listed.has(file));
  const folders = given.map(({ path }) => folderOf(path));
  const unlisted = loose.filter(
    ({ path, isFromFolder }) => isFromFolder && folders.some((folder) => isInside(path, folder)),
  );
  const scans = new Map<SourceFile, readonly Definition[]>();
  const tops = [...overlays, ...excluding(loose, unlisted)];
  const units = (tops.length > 0 ? tops : given.slice(0, 1)).map((file): Unit => {
    const reached = reachableFrom([file], (member) => included.get(member));
    const definitions = [...reached].flatMap((member) =>
      roots.has(member) ? [] : scans.getOrInsertComputed(member, () => scanDefinitions(member)),
    );
    return { file, isOverlay: roots.has(file), path: roots.has(file) ? folderOf(file.path) : file.path, definitions };
  });
  return { units, unlisted };
}

/** Returns the alternatives to each unit: those with the same workload, or the same resource in another environment. */
function findRivals(units: readonly Unit[]): ReadonlyMap<Unit, ReadonlySet<Unit>> {
  const rivals = new Map<Unit, Set<Unit>>();
  const all = units.flatMap((unit) =>
    unit.definitions.map((item) => ({ ...item, unit, word: environmentIn(unit.path) })),
  );
  const byId = indexBy(all, ({ id }) => [id]);
  for (const a of all)
    for (const b of byId.get(a.id)?.slice(0, 100) ?? []) {
      const isSameWorkload =
        a.isWorkload && b.isWorkload && (!a.namespace || !b.namespace || a.namespace === b.namespace);
      if (a.unit !== b.unit && (isSameWorkload || (a.word && b.word && a.word !== b.word)))
        rivals.getOrInsertComputed(a.unit, () => new Set()).add(b.unit);
    }
  return rivals;
}

/** Returns the shortest start of a unit's path that sets it apart from its alternatives, or nothing if it has none. */
function findScope({ path, isOverlay }: Unit, rivals: readonly Unit[]): readonly string[] {
  const segments = path.split("/");
  const last = maxOf(
    rivals,
    (rival) => segments.findIndex((segment, index) => segment !== rival.path.split("/")[index]),
    segments.findIndex(isEnvironmentName),
  );
  if (isOverlay) return last >= 0 || rivals.length > 0 || overlayNameIn(path) ? [path] : [];
  return [segments.slice(0, last + 1).join("/")].filter((scope) => scope !== "" && !isBase(scope));
}

function labelOf(scope: string): string {
  const segment = scope.split("/").findLast(environmentIn) ?? overlayNameIn(scope) ?? "";
  return /\.(?:ya?ml|json)$/.test(segment) ? (environmentIn(segment) ?? "") : segment;
}

/**
 * Divides files into the sets that are deployed together. Overlays or folders with the same name, such as "api/prod" and
 * "web/prod", are one environment unless they define the same workload. A manifest that the user chose is in every one.
 */
export function findEnvironments(input: ReadInput): {
  environments: readonly Environment[];
  unlisted: readonly SourceFile[];
} {
  const { units, unlisted } = findUnits(input);
  const found = units.filter(({ file, isOverlay }) => isOverlay || file.isFromFolder);
  const chosen = excluding(units, found);
  const rivals = findRivals(found);
  const rivalsOf = (unit: Unit): readonly Unit[] => [...(rivals.get(unit) ?? [])];
  const scopes = unique(found.flatMap((unit) => findScope(unit, rivalsOf(unit)))).sort();
  const byScope = Map.groupBy(found, ({ path }) => scopes.findLast((scope) => isInside(path, scope)));
  const groups: { label: string; scope: string; members: Unit[] }[] = [];
  for (const scope of scopes) {
    const [label, members] = [labelOf(scope), byScope.get(scope) ?? []];
    const excluded = new Set(members.flatMap(rivalsOf));
    const ids = new Set(members.flatMap(({ definitions }) => idsOf(definitions)));
    // Without a common name, only files that complement each other belong together.
    const fits = ({ isOverlay, definitions }: Unit): boolean =>
      label !== "" ||
      (isOverlay === members[0]?.isOverlay && !definitions.some(({ id, isWorkload }) => isWorkload && ids.has(id)));
    const group = groups.find(
      (other) => other.label === label && other.members.every((unit) => !excluded.has(unit) && fits(unit)),
    );
    if (group) group.members.push(...members);
    else if (members.length > 0) groups.push({ label, scope, members });
  }
  const toEnvironment = (name: string, members: readonly Unit[]): Environment => ({
    name: name || ".",
    files: [...members, ...chosen].map(({ file }) => file),
    workloadCount: members.flatMap(({ definitions }) => definitions).filter(({ isWorkload }) => isWorkload).length,
  });
  const shared = byScope.get(undefined) ?? [];
  // An overlay lists everything that it deploys.
  const isComplete = (members: readonly Unit[]): boolean => members.some(({ isOverlay }) => isOverlay);
  const byLabel = indexBy(groups, ({ label }) => [label]);
  const environments = groups.map(({ label, scope, members }) =>
    toEnvironment(
      (byLabel.get(label)?.length === 1 && label) || scope,
      isComplete(members) ? members : [...shared, ...members],
    ),
  );
  const rest = toEnvironment(groups.length === 0 ? "" : "other manifests", shared);
  if (groups.some(({ members }) => !isComplete(members))) return { environments, unlisted };
  return groups.length === 0 || rest.workloadCount > 0
    ? { environments: [...environments, rest], unlisted }
    : { environments, unlisted: [...unlisted, ...shared.map(({ file }) => file)] };
}
