import { fileURLToPath } from "node:url";
import { API, type Type } from "typescript/sync";

const typesFile = fileURLToPath(new URL("../../src/api/types.ts", import.meta.url));

export interface DocumentedFields {
  /** The paths of each declared field, such as "Analysis.verdict.passed" and "Plan.after.verdict.passed". */
  readonly pathsByField: readonly (readonly string[])[];
  /** Paths of the values whose keys the types leave open, such as a design or a risk's evidence. */
  readonly openPaths: ReadonlySet<string>;
}

/** Flattens the published types with these names, which the docs print. */
export function readDocumentedFields(typeNames: readonly string[]): DocumentedFields {
  const compiler = new API();
  try {
    const options = { strict: true, types: [], allowImportingTsExtensions: true, noEmit: true };
    const { checker } = compiler.createProgram([typesFile], options).getProject();
    const pathsByField = new Map<unknown, string[]>();
    const openPaths = new Set<string>();

    function walk(whole: Type | undefined, path: string): void {
      if (whole === undefined) throw new Error(`${path} has no type`);
      for (const type of whole.isUnionType() ? whole.getTypes() : [whole]) {
        if (type.isLiteralType() || type.isBooleanLiteralType()) continue;
        if (type.isIntrinsicType()) {
          if (["object", "unknown"].includes(checker.typeToString(type))) openPaths.add(path);
        } else if (type.isTypeReference() && (checker.isArrayType(type) || checker.isTupleType(type))) {
          for (const item of checker.getTypeArguments(type)) walk(item, `${path}[]`);
        } else if (type.getStringIndexType()) {
          openPaths.add(path);
        } else {
          for (const field of type.getProperties()) {
            pathsByField.getOrInsert(field.id, []).push(`${path}.${field.name}`);
            walk(checker.getTypeOfSymbol(field), `${path}.${field.name}`);
          }
        }
      }
    }

    const module = checker.getSymbolOfSourceFile(typesFile);
    for (const symbol of module ? checker.getExportsOfModule(module) : [])
      if (typeNames.includes(symbol.name)) walk(checker.getDeclaredTypeOfSymbol(symbol), symbol.name);
    return { pathsByField: [...pathsByField.values()], openPaths };
  } finally {
    compiler.close();
  }
}

/** Lists the path of every field in a result. */
export function* emittedPaths(value: unknown, path: string, openPaths: ReadonlySet<string>): Generator<string> {
  if (typeof value !== "object" || value === null || openPaths.has(path)) return;
  if (Array.isArray(value)) {
    for (const item of value) yield* emittedPaths(item, `${path}[]`, openPaths);
    return;
  }
  for (const [key, inner] of Object.entries(value)) {
    if (inner === undefined) continue;
    yield `${path}.${key}`;
    yield* emittedPaths(inner, `${path}.${key}`, openPaths);
  }
}
