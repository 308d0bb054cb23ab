import { unique } from "#src/core/util/collections.ts";
import type { GraphReader, ReadInput } from "../../import/graph-reader.ts";
import { firstLineOf } from "../../import/graph-reader.ts";
import type { Chart } from "../chart/chart.ts";
import { parseLabel } from "../chart/label.ts";
import { type Page, readPages } from "../chart/read-pages.ts";
import { drawDeploymentView } from "./deployment-view.ts";
import { isExport } from "./describe-elements.ts";
import { mapViews } from "./map-views.ts";
import { parseWorkspaceDsl } from "./parse-dsl.ts";
import { parseWorkspaceJson } from "./parse-json.ts";
import { drawStaticView } from "./static-view.ts";
import type { Element, Workspace } from "./workspace.ts";

/** A page with this weight is the default only if the preferred page has no connections. */
const alternativeWeight = 0.0001;
const maxComponentPages = 20;
const maxEnvironments = 10;

export const readGraph: GraphReader = (input) => readPages(input, () => findPages(input));

/** Prefers the DSL to its JSON export, and a workspace that extends another to its base. */
function parseMainFile({ files, findFile }: ReadInput): Workspace {
  const sources = files.filter(({ text }) => !/^\s*\{/.test(text));
  const main = sources.find(({ text }) => /^[ \t]*workspace extends/im.test(text)) ?? sources[0];
  return main === undefined ? parseWorkspaceJson(files[0]) : parseWorkspaceDsl(main, findFile);
}

function findPages(input: ReadInput): readonly Page[] {
  const workspace = parseMainFile(input);
  const { elements, warnings } = workspace;
  const at = elements[0]?.at ?? firstLineOf(input.files[0]);
  const environments = unique(elements.map(({ environment }) => environment))
    .filter(Boolean)
    .slice(0, maxEnvironments);
  const environment = environments.find((name) => /^(?:prod|live)/i.test(name)) ?? environments.at(-1);
  const isOpenSystem = ({ type, children }: Element): boolean => type === "system" && children.length > 0;
  const hasContainers = elements.some(isOpenSystem);
  const prefersDeployment = environment !== undefined && showsMore(workspace, environment);
  const page = (name: string, isPreferred: boolean, draw: () => Chart): Page => ({
    at,
    name,
    weight: isPreferred ? 1 : alternativeWeight,
    read: () => {
      const chart = draw();
      chart.isExport = isExport(workspace);
      chart.title = parseLabel(workspace.name);
      chart.views = mapViews(workspace, chart);
      chart.warnings.push(...warnings);
      return chart;
    },
  });
  const detailed = elements
    .filter(({ type, children }) => type === "container" && children.length > 0)
    .slice(0, maxComponentPages);
  return [
    ...(hasContainers
      ? [page("Containers", !prefersDeployment, () => drawStaticView(workspace, isOpenSystem, { environment }))]
      : []),
    page("System context", !hasContainers && !prefersDeployment, () => drawStaticView(workspace, () => false)),
    ...environments.map((name) =>
      page(`Deployment: ${parseLabel(name)}`, prefersDeployment && name === environment, () =>
        drawDeploymentView(workspace, name),
      ),
    ),
    ...detailed.map((focus) =>
      page(`Components of ${parseLabel(focus.name)}`, false, () =>
        drawStaticView(workspace, (element) => element === focus || element === focus.parent, { focus }),
      ),
    ),
  ];
}

/** Returns true if a deployment runs most containers and adds connected infrastructure, such as a load balancer. */
function showsMore(workspace: Workspace, environment: string): boolean {
  const { elements, relationships } = workspace;
  const containers = elements.filter(({ type }) => type === "container");
  const deployed = new Set(
    elements.filter((element) => element.environment === environment).map(({ instanceOf }) => instanceOf),
  );
  const hasInfrastructure = relationships.some(
    ({ source }) => source.type === "infrastructure" && source.environment === environment,
  );
  return (
    isExport(workspace) ||
    (hasInfrastructure && containers.filter((container) => deployed.has(container)).length >= 0.75 * containers.length)
  );
}
