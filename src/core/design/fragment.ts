import * as v from "valibot";
import { idsOf } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { attachedItemId, detachArrowEnds } from "./annotations.ts";
import { reparentItem } from "./commands/reparent-item.ts";
import { tableSchemas } from "./design-schema.ts";
import type {
  Annotation,
  Design,
  DesignEdge,
  DesignNode,
  Endpoint,
  Entity,
  Journey,
  Problem,
  Scenario,
} from "./document.ts";
import { settingsByJourney } from "./edge-settings.ts";
import { listedHolders } from "./entities/holders.ts";
import { canonicalize } from "./file/canonical.ts";
import { checkReferences } from "./file/check-references.ts";
import { checkShape, checkValueLimits } from "./file/check-shape.ts";
import { currentVersion, versionSchema } from "./file/format-version.ts";
import { toFileProblem } from "./file/newer-release.ts";
import { normalizeImages } from "./file/normalize-images.ts";
import { parseJsonText } from "./file/parse-json-text.ts";
import { printJson } from "./file/print-json.ts";
import { readDesignFile } from "./file/read-design-file.ts";
import { upgradeRecord } from "./file/upgrade-design.ts";
import { type ValidationError, ValidationErrorList } from "./file/validation-error.ts";
import { WarningList } from "./file/warning-list.ts";
import type { DesignImage } from "./image-header.ts";
import { isPlainRecord } from "./json-value.ts";
import type { KindDirectory } from "./kind-directory.ts";
import { limits } from "./limits.ts";
import { anchorIdOf, descendantsOf } from "./queries.ts";
import { type Route, routeSchema } from "./route.ts";
import { idSchema, listOf, nonNegative, recordOf } from "./schema-builders.ts";
import { visibleSubset } from "./views/view.ts";

/** A subset of a design on the clipboard. Its outermost items have absolute positions and no parent. */
export interface Fragment {
  readonly nodes: readonly DesignNode[];
  readonly edges: readonly DesignEdge[];
  readonly annotations: readonly Annotation[];
  readonly images?: readonly DesignImage[];
  readonly journeys?: readonly Journey[];
  /**
   * The copied journeys' settings on edges that weren't copied. Paste must restore them, because cutting a journey
   * deletes its edge settings.
   */
  readonly journeyEdges?: readonly DesignEdge[];
  /**
   * Rates of copied journeys that derive them from the design's requirements. They're stored because the requirements
   * aren't copied.
   */
  readonly derivedRates?: readonly { readonly journey: string; readonly ratePerSecond: number }[];
  /** Scenarios that affect the fragment's nodes or edges, without their effects on other items. */
  readonly scenarios?: readonly Scenario[];
  readonly entities?: readonly Entity[];
  readonly endpoints?: readonly Endpoint[];
  /** The endpoints of the copied journeys. Paste must restore these links, because cutting a journey clears them. */
  readonly journeyEndpoints?: readonly { readonly journey: string; readonly endpoint: string }[];
  /** The calls that the copied nodes make in each journey that lists them. */
  readonly routes?: readonly { readonly journey: string; readonly route: Route }[];
  /** The source design, if an entire design file was pasted. */
  readonly whole?: Design;
}

const fragmentFormat = "plimsoll-fragment";

const fragmentSchema = recordOf({
  format: v.literal(fragmentFormat, `the string "${fragmentFormat}"`),
  version: versionSchema,
  nodes: v.exactOptional(tableSchemas.nodes),
  edges: v.exactOptional(tableSchemas.edges),
  annotations: v.exactOptional(tableSchemas.annotations),
  images: v.exactOptional(tableSchemas.images),
  journeys: v.exactOptional(tableSchemas.journeys),
  journeyEdges: v.exactOptional(tableSchemas.edges),
  derivedRates: v.exactOptional(listOf(recordOf({ journey: idSchema, ratePerSecond: nonNegative }), limits.journeys)),
  scenarios: v.exactOptional(tableSchemas.scenarios),
  entities: v.exactOptional(tableSchemas.entities),
  endpoints: v.exactOptional(tableSchemas.endpoints),
  routes: v.exactOptional(listOf(recordOf({ journey: idSchema, route: routeSchema }), limits.journeys)),
  journeyEndpoints: v.exactOptional(listOf(recordOf({ journey: idSchema, endpoint: idSchema }), limits.endpoints)),
});

/** Copies the selected items, the contents of selected containers, and the edges between them. Ignores unknown IDs. */
export function copyFragment(design: Design, ids: Iterable<string>): Fragment {
  const selected = expandSelection(design, ids);
  const outermost = <Item extends DesignNode | Annotation>(item: Item): Item =>
    selected.has(anchorIdOf(item) ?? "") ? item : reparentItem(design, item, null);
  const annotations = [...design.annotations.values()].filter((item) => selected.has(item.id));
  const nodes = [...design.nodes.values()].filter((node) => selected.has(node.id));
  const usedImageIds = new Set([...nodes, ...annotations].map(({ image }) => image));
  const images = [...design.images.values()].filter(({ id }) => usedImageIds.has(id));
  return {
    nodes: nodes.map(outermost),
    edges: edgesAmong(design, selected),
    annotations: annotations.map((item) => outermost(detachArrowEnds(design, item, (id) => selected.has(id)))),
    ...(images.length > 0 && { images }),
    ...recordsOwnedBy(design, selected),
  };
}

/** Returns the entities that the nodes store, the endpoints that they serve, and their parts of routes. */
export function recordsOwnedBy(
  design: Design,
  nodes: ReadonlySet<string>,
): Pick<Fragment, "entities" | "endpoints" | "routes"> {
  const entities = [...design.entities.values()].filter((entity) => listedHolders(entity).some((id) => nodes.has(id)));
  const endpoints = [...design.endpoints.values()].filter(({ servedBy = "" }) => nodes.has(servedBy));
  const routes = [...design.journeys.values()]
    .map(({ id, route = [] }) => ({ journey: id, route: route.filter(({ caller }) => nodes.has(caller)) }))
    .filter(({ route }) => route.length > 0);
  return {
    ...(routes.length > 0 && { routes }),
    ...(entities.length > 0 && { entities }),
    ...(endpoints.length > 0 && { endpoints }),
  };
}

/** Adds the journeys and scenario effects that depend on the fragment's items, and the entities that those journeys use. */
export function withDependents(design: Design, fragment: Fragment): Fragment {
  const copied = new Set(idsOf([...fragment.nodes, ...fragment.edges]));
  const journeys = [...design.journeys.values()].filter(({ source }) => copied.has(source));
  const journeyIds = new Set(idsOf(journeys));
  const journeyEdges = [...design.edges.values()].flatMap((edge) => {
    const settings = settingsByJourney.flatMap((name) => {
      const amounts = edge.settings?.[name];
      const entries = isPlainRecord(amounts) ? Object.entries(amounts).filter(([key]) => journeyIds.has(key)) : [];
      return entries.length === 0 ? [] : [[name, Object.fromEntries(entries)] as const];
    });
    if (copied.has(edge.id) || settings.length === 0) return [];
    return [{ id: edge.id, source: edge.source, target: edge.target, settings: Object.fromEntries(settings) }];
  });
  const scenarios = [...design.scenarios.values()].flatMap((scenario) => {
    if (scenario.question?.type === "swap") return copied.has(scenario.question.target) ? [scenario] : [];
    const effects = (scenario.effects ?? []).filter(({ target, journey }) =>
      journey === undefined ? target === undefined || copied.has(target) : journeyIds.has(journey),
    );
    return effects.some(({ target, journey }) => target ?? journey) ? [{ ...scenario, effects }] : [];
  });
  const journeyEndpoints = [...design.endpoints.values()].flatMap(({ id, journey = "" }) =>
    journeyIds.has(journey) ? [{ journey, endpoint: id }] : [],
  );
  const entityIds = new Set([
    ...idsOf(fragment.entities ?? []),
    ...journeys.flatMap(({ uses = [] }) => uses.map(({ entity }) => entity)),
  ]);
  const entities = [...design.entities.values()].filter(({ id }) => entityIds.has(id));
  return {
    ...fragment,
    ...(entities.length > 0 && { entities }),
    ...(journeyEndpoints.length > 0 && { journeyEndpoints }),
    ...(journeys.length > 0 && { journeys }),
    ...(journeyEdges.length > 0 && { journeyEdges }),
    ...(scenarios.length > 0 && { scenarios }),
  };
}

/** Expands a selection to include nested items, pinned annotations, and arrows between two selected items. */
export function expandSelection(design: Design, ids: Iterable<string>): ReadonlySet<string> {
  const selected = new Set<string>();
  for (const id of ids) {
    if (design.annotations.has(id)) selected.add(id);
    if (!design.nodes.has(id)) continue;
    selected.add(id);
    for (const descendant of descendantsOf(visibleSubset(design), id)) selected.add(descendant);
  }
  for (const item of design.annotations.values()) if (selected.has(anchorIdOf(item) ?? "")) selected.add(item.id);
  for (const { id, ends = [] } of design.annotations.values()) {
    const attachedIds = ends.flatMap((end) => attachedItemId(end) ?? []);
    if (attachedIds.length === 2 && attachedIds.every((end) => selected.has(end))) selected.add(id);
  }
  return selected;
}

export function edgesAmong(design: Design, nodes: ReadonlySet<string>): readonly DesignEdge[] {
  return [...design.edges.values()].filter((edge) => nodes.has(edge.source) && nodes.has(edge.target));
}

export function printFragment(fragment: Fragment): string {
  const value = { format: fragmentFormat, version: currentVersion, ...fragment };
  return printJson(canonicalize(value, fragmentSchema), 2);
}

/**
 * Parses and validates clipboard text, which can be a fragment or an entire design file. Doesn't check references from
 * edge settings to journeys and caches, because those may not have been copied.
 */
export function readFragment(text: string, kinds: KindDirectory): Result<Fragment, readonly Problem[]> {
  const parsed = parseJsonText(text);
  if (!parsed.ok) return parsed;
  const { value, locate } = parsed.value;
  if (!isPlainRecord(value) || value["format"] !== fragmentFormat) {
    const result = readDesignFile(text, kinds);
    if (!result.ok) return result;
    const whole = result.value;
    const contents = copyFragment(whole, [...whole.nodes.keys(), ...whole.annotations.keys()]);
    return succeed({
      ...contents,
      journeys: [...whole.journeys.values()],
      scenarios: [...whole.scenarios.values()],
      entities: [...whole.entities.values()],
      endpoints: [...whole.endpoints.values()],
      whole,
    });
  }
  const unsafeError = checkValueLimits(value);
  const toLocatedProblem = (error: ValidationError): Problem => ({ ...toFileProblem(error), ...locate(error) });
  if (unsafeError !== null) return fail([toLocatedProblem(unsafeError)]);
  const errors = new ValidationErrorList();
  const normalized = Object.hasOwn(value, "images")
    ? { ...value, images: normalizeImages(value["images"], false, new WarningList()) }
    : value;
  const fragment = checkShape(fragmentSchema, normalized, [], errors);
  checkReferences(value, kinds, errors, "fragment");
  if (errors.all.length > 0) return fail(errors.all.map(toLocatedProblem));
  if (fragment === null) throw new Error("Schema validation failed without reporting an error");
  const { format: _format, version, nodes = [], ...tables } = fragment;
  const upgraded = nodes.map((node) => upgradeRecord("nodes", node, { version, kinds }));
  return succeed({ nodes: upgraded, edges: [], annotations: [], ...tables });
}
