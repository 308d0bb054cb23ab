import { edgeStepNumbers } from "#src/analysis/appearance/drawn-steps.ts";
import {
  type EdgeAppearance,
  type EdgeRouting,
  edgeAppearance,
  indexReports,
} from "#src/analysis/appearance/edge-appearance.ts";
import { nodeCaption, setSizeOf } from "#src/analysis/appearance/node-appearance.ts";
import { unnamedProductOf } from "#src/analysis/appearance/products-of.ts";
import { modeledEdgeOf } from "#src/analysis/assumptions/modeled-edge.ts";
import { drawnReaders, withoutReplacedStandbys } from "#src/analysis/compile/resolve/replica-topology.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { recordName } from "#src/core/design/names.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";

export interface NodeLabel {
  /** The title of the component type. */
  readonly type: string;
  /** Empty if the component has no product, or its name shows it. */
  readonly product: string;
  /** The counts, such as "8 shards × 2 replicas". Empty if the component has none. */
  readonly size: string;
  /** The type, product, and counts, to show under the name. Omits a type that's also the name. */
  readonly details: string;
}

export interface EdgeLabel {
  readonly strokeStyle: EdgeAppearance["strokeStyle"];
  /** The conditions, such as "writes only, timeout 2 s", without the connection's name. */
  readonly details: string;
  /** The step numbers, such as "(2, 5)". Empty if it has none. */
  readonly step: string;
}

/**
 * Decides what an export to a diagram language shows besides names. The report provides inferred counts, modes, and
 * conditions. A sketch shows only what the author set. `chart/exported-labels.ts` reads the text back.
 */
export function createExportLabeler(
  design: Design,
  catalog: Catalog,
  report: AnalysisReport | null,
  isSketch: boolean,
) {
  const index = indexReports(report);
  const kindOf = (id: string) => kindOfNode(design, catalog, id);
  const captionOf = (node: DesignNode, kind: ComponentKind): string => {
    if (isSketch) return setSizeOf(node, kind).caption;
    const sized = withoutReplacedStandbys(node, drawnReaders(design, catalog, node.id));
    return nodeCaption(sized, kind, index.nodes.get(node.id)?.instances);
  };
  return {
    labelNode(node: DesignNode): NodeLabel {
      if (node.shape !== undefined) return { type: "Shape", product: "", size: "", details: "" };
      const kind = kindOf(node.id);
      const type = kind?.title ?? node.kind;
      const caption = kind === undefined || kind.isContainer ? "" : captionOf(node, kind);
      const product = (kind && unnamedProductOf(node, kind)) ?? "";
      const clauses = caption.split(", ").filter((clause) => clause !== type && clause !== product);
      // A caption without a number only repeats the type.
      const size = /\d/.test(caption) ? joinDetails(...clauses) : "";
      const isNamedAfterType = recordName(node).toLowerCase() === type.toLowerCase();
      return { type, product, size, details: joinDetails(isNamedAfterType ? "" : type, product, size) };
    },
    labelEdge(stored: DesignEdge): EdgeLabel {
      const edge = modeledEdgeOf(design, stored);
      const { name: _, ...unnamed } = edge;
      const shown = isSketch ? { ...unnamed, settings: userSettings(edge) } : unnamed;
      const routing = index.edges.get(edge.id) ?? routingOf(edge);
      const shownRouting = isSketch ? { ...routingOf(shown), mode: routing.mode } : routing;
      const { strokeStyle, label } = edgeAppearance(design, shown, kindOf, shownRouting);
      const numbers = edgeStepNumbers(design, catalog).get(edge.id);
      return {
        strokeStyle,
        details: joinDetails(strokeStyle === "double" ? "replication" : "", label),
        step: numbers === undefined ? "" : `(${numbers})`,
      };
    },
  };
}

/** Unlike a component, a shape without a name shows no text. */
export const labelName = (node: DesignNode): string =>
  node.shape === undefined ? recordName(node) : (node.name ?? "");

/** Replaces no-break spaces, so that the text can be searched and edited in the other tool. */
export const joinDetails = (...details: readonly string[]): string => joinNonEmpty(details, ", ").replace(/\s/g, " ");

/** Returns the mode and condition that the user set, for a design that has no analysis. */
function routingOf(edge: DesignEdge): EdgeRouting {
  const { mode = "synchronous", condition } = edgeSettingsOf(edge);
  return { mode, condition: typeof condition === "string" ? condition : "always" };
}
