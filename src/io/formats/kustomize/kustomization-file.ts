import type { SourceFile } from "#src/io/import/graph-reader.ts";
import { baseName } from "#src/io/import/paths.ts";

export const kustomizationNames: readonly string[] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/** The header is optional, so a list of paths also identifies pasted text. */
const content =
  /^apiVersion: *["']?kustomize\.config|^(?:resources|bases):\s{1,99}[-[] *["']?(?:\.\.\/|[\w./-]+\.ya?ml)/m;

export const isKustomization = ({ path, text, isFromFolder }: SourceFile): boolean =>
  kustomizationNames.includes(baseName(path)) || (!isFromFolder && content.test(text) && !/^(?:```|spec:)/m.test(text));
