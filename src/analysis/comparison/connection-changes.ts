import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { type EdgeSettings, edgeSettingFields, edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import { nodeName } from "#src/core/design/names.ts";
import { edgesFrom } from "#src/core/design/queries.ts";
import { idsOf, unique } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import type { ComparedVersion, VersionPair } from "./compared-version.ts";
import { type DesignChange, describeChangedFields, findEditedRecords, recordsOnlyIn } from "./design-change.ts";
import { describeSettingChanges } from "./setting-changes.ts";

type Mode = NonNullable<EdgeSettings["mode"]>;

const addedVerbs: Readonly<Record<Mode, string>> = {
  synchronous: "calls",
  asynchronous: "sends to",
  replication: "replicates to",
};

const removedVerbs: Readonly<Record<Mode, string>> = {
  synchronous: "no longer calls",
  asynchronous: "no longer sends to",
  replication: "no longer replicates to",
};

/** Finds added, removed, and changed connections. Skips the connections of added and removed components. */
export function findConnectionChanges(compared: VersionPair): readonly DesignChange[] {
  const { before, after } = compared;
  const [earlier, later] = [before.design, after.design];
  const isInBoth = (id: string) => earlier.nodes.has(id) && later.nodes.has(id);
  const edgesOnlyIn = (design: Design, other: Design) =>
    recordsOnlyIn(design.edges, other.edges).filter(({ source, target }) => isInBoth(source) && isInBoth(target));
  const edited = findEditedRecords(
    earlier.edges,
    later.edges,
    (previous, edge) => describeEdgeChanges(previous, edge, compared),
    (edge) => ({ subject: edge.name ?? formatEndpoints(later, edge), elementIds: [edge.id] }),
  );
  return [
    ...groupBySource("new", edgesOnlyIn(later, earlier), after),
    ...groupBySource("gone", edgesOnlyIn(earlier, later), before),
    ...separatePairs(edited),
    ...findCallOrderChanges(compared),
  ];
}

/** Gives two equal changes a line each, because "A to B and C to D" reads as one chain. */
function separatePairs(changes: readonly DesignChange[]): readonly DesignChange[] {
  const alike = Map.groupBy(changes, ({ description }) => description);
  return changes.map((change) =>
    alike.get(change.description)?.length === 2 ? { ...change, isStandalone: true } : change,
  );
}

function formatEndpoints(design: Design, { source, target }: DesignEdge): string {
  return `${nodeName(design, source)} to ${nodeName(design, target)}`;
}

/** Groups connections by source and mode: "Booking API calls PostgreSQL and Kafka". */
function groupBySource(
  changeType: "new" | "gone",
  edges: readonly DesignEdge[],
  { design, report }: ComparedVersion,
): readonly DesignChange[] {
  const modes = new Map(report?.edges.map(({ id, mode }) => [id, mode]));
  const verbsByMode = changeType === "new" ? addedVerbs : removedVerbs;
  const groups = Map.groupBy(
    edges,
    (edge) => `${edge.source} ${verbsByMode[modes.get(edge.id) ?? edgeSettingsOf(edge).mode ?? "synchronous"]}`,
  );
  return [...groups].flatMap(([key, group]): readonly DesignChange[] => {
    const source = group[0]?.source ?? "";
    const verb = key.slice(source.length + 1);
    const targets = joinWithAnd(unique(group.map(({ target }) => nodeName(design, target))));
    return [
      {
        changeType,
        subject: nodeName(design, source),
        description: `${verb} ${targets}`,
        isSentence: true,
        elementIds: idsOf(group),
      },
    ];
  });
}

function describeEdgeChanges(previous: DesignEdge, current: DesignEdge, { before }: VersionPair): readonly string[] {
  return [
    ...(previous.source === current.source && previous.target === current.target
      ? []
      : [`was ${formatEndpoints(before.design, previous)}`]),
    ...(previous.name === current.name
      ? []
      : [previous.name === undefined ? "name added" : `renamed from ${previous.name}`]),
    ...describeSettingChanges(edgeSettingFields, edgeSettingsOf(previous), edgeSettingsOf(current)),
    ...describeChangedFields(previous, current, { ranges: "uncertainty ranges changed", traits: "traits changed" }),
  ];
}

/** Detects reordered calls. Order matters because calls run sequentially in file order. */
function findCallOrderChanges({ before, after }: VersionPair): readonly DesignChange[] {
  if (before.design.edges === after.design.edges) return [];
  return [...after.design.nodes.keys()].flatMap((id): readonly DesignChange[] => {
    const previous = edgesFrom(before.design, id).filter((edge) => after.design.edges.get(edge.id)?.source === id);
    const current = edgesFrom(after.design, id).filter((edge) => before.design.edges.get(edge.id)?.source === id);
    if (previous.every((edge, index) => edge.id === current[index]?.id)) return [];
    return [
      {
        changeType: "changed",
        subject: nodeName(after.design, id),
        description: "has a new call order",
        isSentence: true,
        elementIds: [id],
      },
    ];
  });
}
