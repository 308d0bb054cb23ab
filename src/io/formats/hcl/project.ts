import { ascending, getOrCreate, groupBy, keyBy, sumBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { ReadInput, SourceFile } from "#src/io/import/graph-reader.ts";
import { baseName, folderOf, isInside, isRelativePath, isTerraformPath, joinPath } from "#src/io/import/paths.ts";
import { findResourceType } from "../terraform/resource-types.ts";
import { type Block, parseHcl } from "./parse-hcl.ts";
import { parseHclJson } from "./parse-json.ts";

/** A folder's blocks by address, such as "variable.size", "locals.name", or "resource.aws_instance.web". */
export type Module = ReadonlyMap<string, Block>;

/** A root module with one set of values. */
export interface Environment {
  readonly name: string;
  readonly folder: string;
  /** Later files override earlier ones. */
  readonly variableFiles: readonly SourceFile[];
  /** Estimates the number of components. */
  readonly size: number;
}

const byPath = (a: SourceFile, b: SourceFile): number => (a.path < b.path ? -1 : 1);
const isVariableFile = ({ path }: SourceFile): boolean => /\.tfvars(?:\.json)?$/i.test(path);
const isOverride = ({ path }: SourceFile): boolean => /(?:^|[/_])override\.\w+(?:\.json)?$/.test(path);
const isAutomatic = ({ path }: SourceFile): boolean => /\.auto\.tfvars/.test(path);
/** These apply to every environment. */
const isShared = ({ path }: SourceFile): boolean => /^(?:common|shared|globals?|secrets?)\.tfvars/.test(baseName(path));

function literalOf({ attributes }: Block, name: string): string {
  const expression = attributes.get(name);
  return expression?.type === "literal" ? String(expression.value) : "";
}

export const sourceOf = (block: Block): string => literalOf(block, "source");

/** Returns the folder of the module that a block calls, or undefined if it isn't local. */
export function calledFolder(block: Block): string | undefined {
  const isLocal = block.type === "module" && /^\.\.?(?:[/\\]|$)/.test(sourceOf(block));
  return isLocal ? joinPath(folderOf(block.at.file), sourceOf(block)) : undefined;
}

interface LoadedModule {
  readonly blocks: Module;
  readonly files: readonly SourceFile[];
  readonly error: unknown;
}

export class Project {
  /** The files of the modules that `moduleAt` has returned. */
  readonly usedFiles = new Set<SourceFile>();
  /** Folders that weren't provided, so only their files with standard names were found. */
  readonly partialFolders = new Set<string>();
  private readonly input: ReadInput;
  private readonly sources: ReadonlyMap<string, SourceFile[]>;
  private readonly modules = new Map<string, LoadedModule>();

  constructor(input: ReadInput) {
    this.input = input;
    this.sources = groupBy(
      input.files.filter((file) => !isVariableFile(file)),
      ({ path }) => folderOf(path),
    );
  }

  findFile(folder: string, path: string): SourceFile | undefined {
    const joined = joinPath(folder, path);
    return isRelativePath(path) && !/^\.\.(?:\/|$)/.test(joined)
      ? this.input.findFile(joined, !isTerraformPath(joined))
      : undefined;
  }

  /** Throws if a file is invalid. An error in a module that the environment doesn't use has no effect. */
  moduleAt(folder: string): Module {
    const { blocks, files, error } = this.load(folder);
    if (error !== undefined) throw error;
    for (const file of files) this.usedFiles.add(file);
    return blocks;
  }

  listEnvironments(): Environment[] {
    const blocksIn = (folder: string): Block[] => [...this.load(folder).blocks.values()];
    const callsIn = (folder: string): string[] => blocksIn(folder).flatMap((block) => calledFolder(block) ?? []);
    const folders = [...this.sources.keys()].sort();
    const called = new Set(folders.flatMap(callsIn));
    const uncalled = folders.filter((folder) => !called.has(folder));
    const deployed = uncalled.filter((folder) => !/(?:^|\/)modules\//.test(folder));
    const roots = [deployed, uncalled].find(({ length }) => length > 0) ?? folders;
    const variableFiles = this.input.files.filter(isVariableFile).sort(byPath);
    const ownerOf = ({ path }: SourceFile) => folders.findLast((folder) => isInside(path, folder));
    const byOwner = groupBy(variableFiles, ownerOf);
    return roots.flatMap((folder) => {
      const reached = reachableFrom([folder], callsIn);
      const size = sumBy([...reached].flatMap(blocksIn), ({ type, labels: [label = ""] }) =>
        Number(type === "module" || (type === "resource" && findResourceType(label)?.depth === 0)),
      );
      const own = [...(byOwner.get(folder) ?? []), ...(byOwner.get(undefined) ?? [])];
      const base = [
        ...["terraform.tfvars", "terraform.tfvars.json"].flatMap((name) => this.findFile(folder, name) ?? []),
        ...own.filter((file) => isAutomatic(file) && folderOf(file.path) === folder),
        ...own.filter(isShared),
      ];
      // Backend settings use the same extension, but they set no variable.
      const setsVariable = ({ path, text }: SourceFile): boolean =>
        !/backend[^/]*$/.test(path) &&
        (text.match(/[\w-]+/g) ?? []).some((word) => this.load(folder).blocks.has(`variable.${word}`));
      const others = own.filter((file) => !base.some(({ path }) => path === file.path) && setsVariable(file));
      const chosen = others.filter(({ isFromFolder }) => isFromFolder !== true);
      const variants = groupBy(chosen.length > 0 ? chosen : others, (file) =>
        isAutomatic(file) || baseName(file.path).startsWith("terraform.tfvars")
          ? folderOf(file.path)
          : file.path.replace(/\.tfvars(?:\.json)?$/, ""),
      );
      const named = [...variants].map(([path, files]) => {
        const name = roots.length === 1 || path.startsWith(folder) ? path : `${folder} with ${path}`;
        return { name, folder, size, variableFiles: [...base, ...files] };
      });
      return [
        ...(chosen.length > 0 || (base.every(isShared) && named.length > 0)
          ? []
          : [{ name: folder || "Root module", folder, size, variableFiles: base }]),
        ...named,
      ];
    });
  }

  private load(folder: string): LoadedModule {
    return getOrCreate(this.modules, folder, () => {
      const given = this.sources.get(folder) ?? [];
      const names = given.length === 0 ? ["main", "variables", "locals", "outputs"] : ["variables", "locals"];
      const nearby = names.flatMap((name) =>
        ["tf", "tofu", "tf.json", "tofu.json"].flatMap((type) => this.findFile(folder, `${name}.${type}`) ?? []),
      );
      // A ".tofu" file replaces the ".tf" file with the same name, which sorts before it. Overrides apply in this order.
      const sorted = [...nearby, ...given].sort(byPath);
      const files = [...keyBy(sorted, ({ path }) => path.replace(/\.tofu(?=\.json$|$)/, ".tf")).values()];
      if (given.length === 0) this.partialFolders.add(folder);
      const blocks = new Map<string, Block>();
      let error: unknown;
      for (const file of files.sort(ascending((item) => Number(isOverride(item)))))
        try {
          for (const block of /json$/i.test(file.path) ? parseHclJson(file) : parseHcl(file).blocks)
            for (const name of block.type === "locals" ? block.attributes.keys() : [block.labels.join(".")]) {
              const alias = block.type === "provider" && literalOf(block, "alias");
              const address = `${block.type}.${block.type === "moved" ? blocks.size : name}${alias ? `.${alias}` : ""}`;
              const base = isOverride(file) && block.type !== "locals" ? blocks.get(address) : undefined;
              blocks.set(address, base === undefined ? block : override(base, block));
            }
        } catch (thrown) {
          error ??= thrown;
        }
      return { blocks, files, error };
    });
  }
}

function override(base: Block, { attributes, blocks }: Block): Block {
  // A dynamic block's label is the type that it generates.
  const typeOf = ({ type, labels }: Block): string => labels[0] ?? type;
  const replaced = new Set(blocks.map(typeOf));
  const kept = base.blocks.filter((block) => !replaced.has(typeOf(block)));
  const inherited = [...base.attributes].filter(([name]) => !replaced.has(name));
  return { ...base, attributes: new Map([...inherited, ...attributes]), blocks: [...kept, ...blocks] };
}
