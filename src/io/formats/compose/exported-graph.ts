import { kindDirectory } from "#library/catalog.ts";
import type { ImportedComponent, ImportedConnection, ImportedGraph } from "#src/io/import/imported-graph.ts";

import { omitUndefined } from "../workloads/collections.ts";
import { fieldsAt, itemsAt, textAt, type YamlNode } from "../workloads/yaml-node.ts";
import { serviceKey } from "./read-service.ts";

type Items = Pick<ImportedGraph, "components" | "connections">;

/** Adds the components and connections that `writeCompose` lists under `x-plimsoll`. */
export function addExported({ components, connections }: Items, root: YamlNode): Items {
  const others = fieldsAt(root, "x-plimsoll", "components").map(([id, node]): ImportedComponent => {
    const [kind, parent, product] = ["kind", "parent", "product"].map((key) => textAt(node, key));
    return {
      key: serviceKey(id),
      name: textAt(node, "name") ?? id,
      at: node.at,
      isGroup: kindDirectory.isContainer(kind ?? ""),
      ...omitUndefined({
        kind,
        parent: parent && serviceKey(parent),
        hints: product === undefined ? undefined : [product],
      }),
    };
  });
  const counts = new Map<string, number>();
  const listed = itemsAt(root, "x-plimsoll", "connections").map((node): ImportedConnection => {
    const [source = "", target = ""] = ["from", "to"].map((key) => serviceKey(textAt(node, key) ?? ""));
    const pair = `${source}>${target}`;
    const count = (counts.get(pair) ?? 0) + 1;
    counts.set(pair, count);
    return {
      key: count === 1 ? pair : `${pair}#${count}`,
      source,
      target,
      at: node.at,
      isDisplayOnly: textAt(node, "displayOnly") === "true",
      ...omitUndefined({ label: textAt(node, "label") }),
    };
  });
  const unlisted = connections.filter(
    ({ source, target }) => !counts.has(`${source}>${target}`) && !counts.has(`${target}>${source}`),
  );
  return { components: [...components, ...others], connections: [...unlisted, ...listed] };
}
