import { stringify } from "yaml";
import { readGraph } from "#src/io/formats/kubernetes/read-graph.ts";
import { readDeployment } from "./read-deployment.ts";

export type Fields = Readonly<Record<string, unknown>>;

/** `path` is "name" or "namespace/name". */
export function resource(kind: string, path: string, fields: Fields, apiVersion = "v1"): Fields {
  const [name, namespace] = path.split("/").reverse();
  return { apiVersion, kind, metadata: { name, namespace }, ...fields };
}

export function workload(
  path: string,
  container: Fields = {},
  { kind = "Deployment", pod = {}, app = path, ...spec }: Fields = {},
): Fields {
  const containers = [{ name: "main", image: "acme/app", ...container }];
  const template = { metadata: { labels: { app, team: "a" } }, spec: { containers, ...(pod as Fields) } };
  return resource(String(kind), path, { spec: { ...spec, template } });
}

export const service = (path: string, app = path, spec: Fields = {}) =>
  resource("Service", path, { spec: { selector: { app, team: "a" }, ...spec } });
export const env = (values: Readonly<Record<string, string>>) => ({
  env: Object.entries(values).map(([name, value]) => ({ name, value })),
});
export const toYaml = (resources: readonly Fields[], indent = 2) =>
  resources.map((item) => stringify(item, { indent })).join("---\n");
export const read = (...resources: readonly Fields[]) => readDeployment(readGraph, toYaml(resources));
