import { ascending, keyBy, sumBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { ReadInput, SourceFile } from "#src/io/import/graph-reader.ts";
import {
  baseName,
  folderOf,
  isAbove,
  isInside,
  isRelativePath,
  isTerraformPath,
  joinPath,
} from "#src/io/import/paths.ts";
import { ReadError } from "#src/io/import/read-error.ts";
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

const maxLength = 5_000_000;

/** Terraform ignores hidden files, such as an editor's locks. */
const isSourceName = (name: string): boolean => /^[^.].*\.(?:tf|tofu)(?:\.json)?$/.test(name);

const declarationNames: readonly string[] = ["variables", "locals"].flatMap((name) =>
  ["tf", "tofu", "tf.json", "tofu.json"].map((type) => `${name}.${type}`),
);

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
  /** The paths of the files that exist and can't be read, or of the folder if it has none. */
  readonly unread: readonly string[];
  readonly error: unknown;
}

export class Project {
  /** The files of the modules that `moduleAt` has returned. */
  readonly usedFiles = new Set<SourceFile>();
  /** The folders of the loaded modules. */
  private readonly folders = new Set<string>();
  private length = 0;
  private readonly input: ReadInput;
  private readonly sources: ReadonlyMap<string, SourceFile[]>;
  private readonly modules = new Map<string, LoadedModule>();

  constructor(input: ReadInput) {
    this.input = input;
    this.countLength(input.files);
    this.sources = Map.groupBy(
      input.files.filter((file) => !isVariableFile(file)),
      ({ path }) => folderOf(path),
    );
  }

  findFile(folder: string, path: string): SourceFile | undefined {
    const joined = joinPath(folder, path);
    // Above the import, only the folders of modules are readable.
    const isInModule = (module: string): boolean =>
      isAbove(module) && isInside(folderOf(joined), module) && !isAbove(joined.slice(module.length + 1));
    const isReadable = isRelativePath(path) && (!isAbove(joined) || [...this.folders].some(isInModule));
    return isReadable ? this.input.findFile(joined, !isTerraformPath(joined)) : undefined;
  }

  unreadIn(folder: string): readonly string[] {
    return this.load(folder).unread;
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
    const byOwner = Map.groupBy(variableFiles, ownerOf);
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
      const variants = Map.groupBy(chosen.length > 0 ? chosen : others, (file) =>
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

  private countLength(files: readonly SourceFile[]): void {
    this.length += sumBy(files, ({ text }) => text.length);
    if (this.length > maxLength)
      throw new ReadError("The Terraform source is larger than 5 MB, so import a subfolder.");
  }

  private findSources(folder: string): Pick<LoadedModule, "files" | "unread"> {
    const given = this.sources.get(folder) ?? [];
    // A file that's chosen on its own can be one of several versions in its folder.
    const isWhole = folder !== "" || given.every(({ isFromFolder }) => isFromFolder);
    const names = isWhole ? (this.input.listFolder?.(folder) ?? []).filter(isSourceName) : declarationNames;
    const givenNames = new Set(given.map(({ path }) => baseName(path)));
    const files = [...given];
    const unread: string[] = [];
    for (const name of names.filter((each) => !givenNames.has(each))) {
      const file = this.findFile(folder, name);
      if (file !== undefined) {
        this.countLength([file]);
        files.push(file);
      } else if (isWhole) unread.push(joinPath(folder, name));
    }
    return { files, unread: files.length === 0 ? [folder] : unread };
  }

  private load(folder: string): LoadedModule {
    return this.modules.getOrInsertComputed(folder, () => {
      this.folders.add(folder);
      const found = this.findSources(folder);
      // A ".tofu" file replaces the ".tf" file with the same name, which sorts before it. Overrides apply in this order.
      const sorted = found.files.toSorted(byPath);
      const files = [...keyBy(sorted, ({ path }) => path.replace(/\.tofu(?=\.json$|$)/, ".tf")).values()];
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
      return { blocks, files, unread: found.unread, error };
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
