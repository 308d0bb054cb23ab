import { isSubset } from "#src/core/util/collections.ts";
import type { ReadInput, SourceFile } from "#src/io/import/graph-reader.ts";
import { baseName, folderOf, joinPath } from "../../import/paths.ts";
import type { Environment } from "./interpolate.ts";
import type { ProjectLoader } from "./load-project.ts";

/** Compose uses the first file that it finds of each list. */
const baseNames = ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];
const overrideNames = ["compose", "docker-compose"].flatMap((name) => [
  `${name}.override.yml`,
  `${name}.override.yaml`,
]);

export const isBaseFile = ({ path }: SourceFile): boolean => baseNames.includes(baseName(path).replace(".base.", "."));

interface Selection {
  readonly files: readonly SourceFile[];
  readonly environment: Environment;
  /** The base of relative paths. It's absent if the files are projects in different folders. */
  readonly folder?: string;
}

/** Applies COMPOSE_FILE or the default override, unless the user chose other files, as `docker compose -f` does. */
export function selectFiles(
  given: ReadInput["files"],

  loader: ProjectLoader,
): Selection {
  const isFolder = given.every(({ isFromFolder }) => isFromFolder);
  const folder = folderOf(given[0].path);
  const environment = loader.environmentOf(folder);
  const findDefault = (names: readonly string[]): SourceFile[] =>
    names.flatMap((name) => loader.findFile(joinPath(folder, name)) ?? []).slice(0, 1);
  const others = given.filter(
    ({ path }) => ![...baseNames, ...overrideNames].some((name) => path === joinPath(folder, name)),
  );
  const outer = isFolder && !environment.has("COMPOSE_FILE") ? loader.environmentOf("") : environment;
  const list = outer.get("COMPOSE_FILE");
  if (list !== undefined && (isFolder || isBaseFile(given[0]))) {
    const paths = list.text.split(outer.get("COMPOSE_PATH_SEPARATOR")?.text || /[:;]/).filter((path) => path !== "");
    const files = paths.flatMap((text) => loader.follow({ text, at: list.at }) ?? []);
    if (files[0] !== undefined && (isFolder || isSubset(others, files))) {
      loader.warnings.push({
        message: `COMPOSE_FILE selects ${files.map(({ path }) => path).join(", ")}.`,
        at: list.at,
      });
      const first = folderOf(files[0].path);
      return { files, folder: first, environment: new Map([...loader.environmentOf(first), ...outer]) };
    }
  }
  if (others.some(isBaseFile)) return { files: given, environment };
  if (others.length > 0 || !isBaseFile(given[0]) || (given.length > 1 && !isFolder))
    return { files: given, environment, folder };
  return {
    files: [...(isFolder ? findDefault(baseNames) : given), ...findDefault(overrideNames)],
    environment,
    folder,
  };
}
