import { parseJsonText } from "#src/core/design/file/parse-json-text.ts";
import type { SourceFile } from "../../import/graph-reader.ts";
import { asList, asRecord, fieldAt } from "../../import/json-source.ts";
import { ReadError } from "../../import/read-error.ts";
import { type Element, type ElementType, splitList, Workspace } from "./workspace.ts";

type Path = readonly (string | number)[];

const childLists: readonly (readonly [key: string, type: ElementType])[] = [
  ["people", "person"],
  ["softwareSystems", "system"],
  ["customElements", "custom"],
  ["containers", "container"],
  ["components", "component"],
  ["deploymentNodes", "deploymentNode"],
  ["children", "deploymentNode"],
  ["infrastructureNodes", "infrastructure"],
  ["containerInstances", "instance"],
  ["softwareSystemInstances", "instance"],
];

function textAt(value: unknown, key: string): string {
  const text = fieldAt(value, key);
  return typeof text === "string" || typeof text === "number" ? String(text) : "";
}

const listAt = (value: unknown, key: string): readonly unknown[] => asList(fieldAt(value, key));

function copyProperties(owner: unknown, target: Map<string, string>): void {
  const properties = fieldAt(owner, "properties");
  for (const key of Object.keys(asRecord(properties))) target.set(key, textAt(properties, key));
}

export function parseWorkspaceJson({ path: file, text }: SourceFile): Workspace {
  const parsed = parseJsonText(text);
  if (!parsed.ok) {
    const { code, line = 1 } = parsed.problem[0] ?? {};
    // The parser's own message can quote the file.
    const message =
      code === "too-large"
        ? "The workspace is too large or too deeply nested."
        : "The JSON is invalid or cut off here.";
    throw new ReadError(message, { file, line });
  }
  const { value: root, locate } = parsed.value;
  const locationOf = (path: Path) => ({ file, line: locate({ path }).line });
  const workspace = new Workspace();
  const [model, views] = [fieldAt(root, "model"), fieldAt(root, "views")];
  const separator = textAt(fieldAt(model, "properties"), "structurizr.groupSeparator");
  const byId = new Map<string, Element>();
  const owners: (readonly [value: unknown, path: Path])[] = [];

  const addChildren = (owner: unknown, ownerPath: Path, parent: Element | null): void => {
    for (const [key, type] of childLists) {
      for (const [index, value] of listAt(owner, key).entries()) {
        const path = [...ownerPath, key, index];
        const instanceOf = byId.get(textAt(value, "containerId") || textAt(value, "softwareSystemId"));
        const environment =
          type === "deploymentNode" && parent === null ? textAt(value, "environment") || "Default" : "";
        const name = instanceOf?.name ?? textAt(value, "name");
        const element = workspace.add(type, name, parent, parent?.environment ?? environment, locationOf(path));
        const group = textAt(value, "group");
        element.groups = group === "" ? [] : separator === "" ? [group] : group.split(separator, 20);
        element.description = textAt(value, "description");
        element.technology = textAt(value, "technology") || textAt(value, "metadata");
        element.url = textAt(value, "url");
        element.instances = textAt(value, "instances");
        element.instanceOf = instanceOf;
        element.deploymentGroups = listAt(value, "deploymentGroups").filter((item) => typeof item === "string");
        element.tags.push(...splitList(textAt(value, "tags")));
        if (textAt(value, "location") === "External") element.tags.push("External");
        copyProperties(value, element.properties);
        byId.set(textAt(value, "id") || element.key, element);
        owners.push([value, path]);
        addChildren(value, path, element);
      }
    }
  };
  addChildren(model, ["model"], null);

  for (const [owner, path] of owners) {
    for (const [index, value] of listAt(owner, "relationships").entries()) {
      const source = byId.get(textAt(value, "sourceId") || textAt(owner, "id"));
      const target = byId.get(textAt(value, "destinationId"));
      if (!source || !target || textAt(value, "linkedRelationshipId")) continue;
      const tags = [...splitList(textAt(value, "tags")), textAt(value, "interactionStyle")];
      const at = locationOf([...path, "relationships", index]);
      workspace.relate({ source, target, description: textAt(value, "description"), tags, at });
    }
  }
  for (const style of listAt(fieldAt(views, "configuration", "styles"), "elements"))
    if (textAt(style, "shape") !== "") workspace.shapes.set(textAt(style, "tag"), textAt(style, "shape").toLowerCase());
  for (const view of [...listAt(views, "systemContextViews"), ...listAt(views, "containerViews")]) {
    const system = byId.get(textAt(view, "softwareSystemId"));
    if (system !== undefined) workspace.viewed.add(system);
  }
  for (const view of Object.values(asRecord(views)).flatMap(asList)) {
    const key = textAt(view, "key") || "View";
    const listed = listAt(view, "elements").flatMap((each) => byId.get(textAt(each, "id")) ?? []);
    const members = new Set(listed.filter(({ type }) => type !== "deploymentNode"));
    workspace.views.push({ key, name: textAt(view, "title") || key, members });
  }
  workspace.name = textAt(root, "name");
  copyProperties(root, workspace.properties);
  return workspace;
}
